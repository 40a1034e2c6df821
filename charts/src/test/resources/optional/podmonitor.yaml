# values: {podMonitor: {enabled: true}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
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
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: "zookeeper"
      app.kubernetes.io/instance: "myzk"
      app: zookeeper
  podMetricsEndpoints:
    - port: http
      path: /metrics
