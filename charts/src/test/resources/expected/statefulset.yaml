apiVersion: apps/v1
kind: StatefulSet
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
  serviceName: "myzk-zookeeper-headless"
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {}
  selector:
    matchLabels:
      app.kubernetes.io/name: "zookeeper"
      app.kubernetes.io/instance: "myzk"
      app.kubernetes.io/component: server
  template:
    metadata:
      labels:
        app: zookeeper
        app.kubernetes.io/name: "zookeeper"
        app.kubernetes.io/instance: "myzk"
        app.kubernetes.io/component: server
      annotations:
        arkeeper.io/config-checksum: "f51532ae9213c3ab93cfa1e971a7119fe7eefbd51be251d40a89b3132d478f3d"
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
    spec:
      serviceAccountName: "myzk-zookeeper"
      automountServiceAccountToken: true
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: "zookeeper"
                  app.kubernetes.io/instance: "myzk"
                  app.kubernetes.io/component: server
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: "zookeeper"
              app.kubernetes.io/instance: "myzk"
              app.kubernetes.io/component: server
      containers:
        - name: zookeeper
          image: "arkeeper/zookeeper:3.10.0-0.7.0"
          imagePullPolicy: IfNotPresent
          args:
            - -Xms2G
            - -Xmx2G
            - io.arkeeper.member.Main
          env:
            - name: ARKEEPER_POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: ARKEEPER_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: POD_CPU_MILLIS
              valueFrom:
                resourceFieldRef:
                  resource: requests.cpu
                  divisor: 1m
            - name: ARKEEPER_CONFIG
              value: /etc/arkeeper
            - name: ARKEEPER_DATA
              value: /var/lib/zookeeper
            - name: APPLICATION_PASSWORDS
              value: /etc/arkeeper-applications
            - name: ARKEEPER_TLS
              value: /etc/arkeeper-tls
            - name: ARKEEPER_HTTPS_PORT
              value: "8443"
          ports:
            - name: client
              containerPort: 2181
            - name: server
              containerPort: 2888
            - name: leader-election
              containerPort: 3888
            - name: http
              containerPort: 8080
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            initialDelaySeconds: 60
            periodSeconds: 10
            failureThreshold: 3
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /readyz?wait=900ms
              port: http
            periodSeconds: 1
            failureThreshold: 2
            timeoutSeconds: 5
          resources:
            requests:
              cpu: "500m"
              memory: "3Gi"
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: datadir
              mountPath: /var/lib/zookeeper
            - name: config
              mountPath: /etc/arkeeper
              readOnly: true
            - name: application-logins
              mountPath: /etc/arkeeper-applications
              readOnly: true
            - name: tls
              mountPath: /etc/arkeeper-tls
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: config
          configMap:
            name: "myzk-zookeeper"
        - name: application-logins
          secret:
            secretName: myzk-zookeeper-applications
            defaultMode: 288
            optional: true
        - name: tls
          secret:
            secretName: "myzk-zookeeper-tls"
            defaultMode: 288
            optional: true
        - name: tmp
          emptyDir: {}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: datadir
        labels:
          app: zookeeper
          app.kubernetes.io/name: "zookeeper"
          app.kubernetes.io/instance: "myzk"
          app.kubernetes.io/component: server
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: "50Gi"
