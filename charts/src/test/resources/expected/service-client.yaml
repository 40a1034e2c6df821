apiVersion: v1
kind: Service
metadata:
  name: myzk-zookeeper
  namespace: default
  labels:
    app: zookeeper
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/instance: myzk
    app.kubernetes.io/component: server
    app.kubernetes.io/version: "3.10.0-0.7.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: zookeeper-0.7.0
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/instance: myzk
    app: zookeeper
  ports:
    - name: client
      port: 2181
      targetPort: client
