# values: {externalAccess: {type: NodePort}}
apiVersion: v1
kind: Service
metadata:
  name: "myzk-zookeeper-external-0"
  namespace: "default"
  labels:
    app: zookeeper
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/instance: "myzk"
    app.kubernetes.io/component: server
    app.kubernetes.io/version: "3.10.0-0.7.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: zookeeper-0.7.0
spec:
  type: NodePort
  selector:
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/instance: "myzk"
    app.kubernetes.io/component: server
    statefulset.kubernetes.io/pod-name: "myzk-zookeeper-0"
  ports:
    - name: client
      port: 2181
      targetPort: client
---
# Source: zookeeper/templates/service-external.yaml
apiVersion: v1
kind: Service
metadata:
  name: "myzk-zookeeper-external-1"
  namespace: "default"
  labels:
    app: zookeeper
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/instance: "myzk"
    app.kubernetes.io/component: server
    app.kubernetes.io/version: "3.10.0-0.7.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: zookeeper-0.7.0
spec:
  type: NodePort
  selector:
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/instance: "myzk"
    app.kubernetes.io/component: server
    statefulset.kubernetes.io/pod-name: "myzk-zookeeper-1"
  ports:
    - name: client
      port: 2181
      targetPort: client
---
# Source: zookeeper/templates/service-external.yaml
apiVersion: v1
kind: Service
metadata:
  name: "myzk-zookeeper-external-2"
  namespace: "default"
  labels:
    app: zookeeper
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/instance: "myzk"
    app.kubernetes.io/component: server
    app.kubernetes.io/version: "3.10.0-0.7.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: zookeeper-0.7.0
spec:
  type: NodePort
  selector:
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/instance: "myzk"
    app.kubernetes.io/component: server
    statefulset.kubernetes.io/pod-name: "myzk-zookeeper-2"
  ports:
    - name: client
      port: 2181
      targetPort: client
