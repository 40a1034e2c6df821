{{- if .Values.enabled }}
apiVersion: v1
kind: Service
metadata: {name: old-zookeeper-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: old}
  ports: [{name: peers, port: 2888}]
---
apiVersion: v1
kind: Service
metadata: {name: old-zookeeper}
spec:
  selector: {app: old}
  ports: [{name: clients, port: 2181}, {name: metrics, port: 8000}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: old-zookeeper}
spec:
  serviceName: old-zookeeper-headless
  replicas: {{ .Values.replicas }}
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: old}}
  volumeClaimTemplates:
    {{- range .Values.claims }}
    - metadata: {name: {{ .name }}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    {{- end }}
  template:
    metadata: {labels: {app: old}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: {{ ternary 0 1000 .Values.startsAsRoot }}, fsGroup: 1000}
      containers:
        - name: server
          image: {{ quote .Values.image }}
          volumeMounts:
            {{- range .Values.claims }}
            - {name: {{ .name }}, mountPath: {{ .path }}}
            {{- end }}
          command:
            - sh
            - -ec
            - |
              mkdir -p {{ .Values.dataDir }} {{ .Values.dataLogDir }}
              echo $((${HOSTNAME##*-} + 1)) >{{ .Values.dataDir }}/myid
              cat >/tmp/zoo.cfg <<END
              dataDir={{ .Values.dataDir }}
              dataLogDir={{ .Values.dataLogDir }}
              initLimit=30
              syncLimit=10
              preAllocSize=1024
              admin.enableServer=false
              quorumListenOnAllIPs=true
              {{- range .Values.lines }}
              {{ . }}
              {{- end }}
              {{- range until (int .Values.replicas) }}
              server.{{ add1 . }}=old-zookeeper-{{ . }}.old-zookeeper-headless:2888:3888;2181
              {{- end }}
              END
              export JAVA_TOOL_OPTIONS=-Djute.maxbuffer=4000000
              set -- /opt/java/bin/java
              {{- if .Values.startsAsRoot }}
              chown -R 1000 {{ .Values.dataDir }} {{ .Values.dataLogDir }}
              set -- busybox start-stop-daemon -S -c 1000:1000 -x "$1" --
              {{- end }}
              exec "$@" -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/usr/share/zookeeper/*' \
                -Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=0 \
                org.apache.zookeeper.server.quorum.QuorumPeerMain /tmp/zoo.cfg
{{- end }}
