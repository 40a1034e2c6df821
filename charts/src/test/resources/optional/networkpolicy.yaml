# values: {networkPolicy: {enabled: true}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "zookeeper"
      app.kubernetes.io/instance: "myzk"
      app: zookeeper
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: "zookeeper"
              app.kubernetes.io/instance: "myzk"
              app: zookeeper
      ports:
        - port: 2181
          protocol: TCP
        - port: 2888
          protocol: TCP
        - port: 3888
          protocol: TCP
        - port: 8080
          protocol: TCP
        - port: 8443
          protocol: TCP
    - ports:
        - port: 2181
          protocol: TCP
    - ports:
        - port: 8080
          protocol: TCP
