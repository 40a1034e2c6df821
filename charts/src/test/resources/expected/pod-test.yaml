apiVersion: v1
kind: Pod
metadata:
  name: myzk-zookeeper-test
  namespace: "default"
  labels:
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/instance: "myzk"
    app.kubernetes.io/component: test
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    runAsGroup: 1000
    runAsNonRoot: true
    runAsUser: 1000
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: write-and-read
      image: "arkeeper/zookeeper:3.10.0-0.7.0"
      imagePullPolicy: IfNotPresent
      args:
        - -Xmx64m
        - io.arkeeper.member.client.WriteAndRead
        - "myzk-zookeeper.default.svc.cluster.local:2181"
        - "60"
      resources:
        requests:
          cpu: "50m"
          memory: "128Mi"
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
          - ALL
        readOnlyRootFilesystem: true
      volumeMounts:
        - name: tmp
          mountPath: /tmp
  volumes:
    - name: tmp
      emptyDir: {}
