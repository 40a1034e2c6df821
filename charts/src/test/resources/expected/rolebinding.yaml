apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: "myzk-zookeeper"
  namespace: "default"
  labels:
    app: zookeeper
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/instance: "myzk"
    app.kubernetes.io/component: server
    app.kubernetes.io/version: "3.10.0-0.7.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: zookeeper-0.7.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: "myzk-zookeeper"
subjects:
  - kind: ServiceAccount
    name: "myzk-zookeeper"
    namespace: "default"
