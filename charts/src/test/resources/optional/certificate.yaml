# values: {tls: {enabled: true, certManager: {issuerRef: {name: ca}}}}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: "myzk-zookeeper-tls"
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
  secretName: "myzk-zookeeper-tls"
  commonName: "myzk-zookeeper"
  issuerRef:
    name: "ca"
    kind: "Issuer"
    group: "cert-manager.io"
  duration: "2160h"
  renewBefore: "720h"
  privateKey:
    algorithm: ECDSA
    size: 256
    encoding: PKCS8
    rotationPolicy: Always
  usages:
    - digital signature
    - server auth
    - client auth
  dnsNames:
    - '*.myzk-zookeeper-headless.default.svc.cluster.local'
    - '*.myzk-zookeeper-headless.default.svc'
    - '*.myzk-zookeeper-headless.default'
    - myzk-zookeeper-headless.default.svc.cluster.local
    - myzk-zookeeper-headless.default.svc
    - myzk-zookeeper-headless.default
    - myzk-zookeeper-headless
    - myzk-zookeeper.default.svc.cluster.local
    - myzk-zookeeper.default.svc
    - myzk-zookeeper.default
    - myzk-zookeeper
    - localhost
    - '*.myzk-zookeeper-headless'
    - myzk-zookeeper-0.myzk-zookeeper-headless
    - myzk-zookeeper-1.myzk-zookeeper-headless
    - myzk-zookeeper-2.myzk-zookeeper-headless
    - myzk-zookeeper-3.myzk-zookeeper-headless
    - myzk-zookeeper-4.myzk-zookeeper-headless
    - myzk-zookeeper-5.myzk-zookeeper-headless
    - myzk-zookeeper-6.myzk-zookeeper-headless
