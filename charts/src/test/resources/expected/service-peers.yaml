apiVersion: v1
kind: Service
metadata:
  name: "myzk-zookeeper-peers"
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
  type: ClusterIP
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/instance: "myzk"
    app: zookeeper
  ports:
    - name: peers
      port: 8080
      appProtocol: tcp
