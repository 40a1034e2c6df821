apiVersion: v1
kind: ConfigMap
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
data:
  member.properties: |
    service=myzk-zookeeper-headless
    clusterDomain=cluster.local
    clientPort=2181
    serverPort=2888
    leaderElectionPort=3888
    httpPort=8080
    controlPort=8081
    tickTimeMs=2000
    initTicks=10
    syncTicks=5
    clientCnxns=60
    limits.connections=2000
    limits.requestBytes=1048575
    limits.outstandingRequests=1000
    limits.largeRequestBytes=104857600
    limits.sessionsPerSecond=1000
    limits.malformedPerSecond=20
    limits.words=srvr,mntr,ruok
    snapRetain=3
    purgeHours=1
    logLevel=INFO
    logFormat=text
  ensemble.properties: |
    servers=3
