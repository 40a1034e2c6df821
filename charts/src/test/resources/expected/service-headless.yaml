apiVersion: v1
kind: Service
metadata:
  name: "myzk-zookeeper-headless"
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
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/instance: "myzk"
    app: zookeeper
  ports:
    - name: client
      port: 2181
    - name: server
      port: 2888
    - name: leader-election
      port: 3888
    - name: http
      port: 8080
      appProtocol: tcp
