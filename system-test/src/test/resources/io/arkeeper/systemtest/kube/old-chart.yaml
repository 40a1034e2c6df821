# Stock servers with everything that makes other charts hard to leave. OldChart fills in the fields.
apiVersion: v1
kind: Service
metadata: {name: old-zookeeper-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: zookeeper, release: old}
  ports: [{port: 2181}]
---
apiVersion: v1
kind: Service
metadata: {name: old-zookeeper}
spec:
  selector: {app: zookeeper, release: old}
  ports: [{name: tcp-client, port: 2181, targetPort: tcp-client}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: old-zookeeper}
spec:
  podSelector: {matchLabels: {release: old}}
  ingress:
    - ports: [{port: 2181}]
    - from: [{podSelector: {matchLabels: {release: old}}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: old-zookeeper}
spec:
  serviceName: old-zookeeper-headless
  replicas: @REPLICAS@
  podManagementPolicy: @ORDER@
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete}
  selector: {matchLabels: {app: zookeeper, release: old}}
  volumeClaimTemplates: @CLAIMS@
  template:
    metadata: {labels: {app: zookeeper, release: old}}
    spec:
      terminationGracePeriodSeconds: 1800
      securityContext: {runAsUser: @USER@, fsGroup: @USER@}
      containers:
        - {name: sidecar, image: "@IMAGE@", command: [sleep, "3600"]}
        - name: zookeeper
          image: "@IMAGE@"
          ports: [{name: tcp-client, containerPort: 2181}]
          lifecycle: {preStop: {exec: {command: [sleep, "30"]}}}
          volumeMounts: @MOUNTS@
          command:
            - sh
            - -ec
            - |
              umask 0 # for volumes that ignore fsGroup
              if @DYNAMIC@; then config=/v/conf/zoo.cfg; else config=/tmp/zoo.cfg; run=exec; fi
              mkdir -p @DATA@ ${config%/*}
              [ -e @DATA@/myid ] || echo $((${HOSTNAME##*-} + @FIRST_ID@)) >@DATA@/myid
              [ -e $config ] || {
                printf '%s\n' dataDir=@DATA@ dataLogDir=@LOG@ clientPort=2181 tickTime=3000 initLimit=10 syncLimit=5 \
                  preAllocSize=1024 admin.enableServer=false quorumListenOnAllIPs=true reconfigEnabled=@DYNAMIC@
                for i in $(seq 0 $((@REPLICAS@ - 1))); do
                  echo "server.$((i + @FIRST_ID@))=old-zookeeper-$i.old-zookeeper-headless:2999:3999"
                done
              } >$config
              if @DYNAMIC@ && grep -q '^server' $config; then
                grep '^server' $config >$config.dynamic.100000000
                sed -i '/^server/d' $config
                echo dynamicConfigFile=$config.dynamic.100000000 >>$config
              fi
              $run /opt/java/bin/java @/opt/arkeeper/client.args -Djute.maxbuffer=2000000 -Dsun.net.inetaddr.ttl=1 \
                -Dsun.net.inetaddr.negative.ttl=0 org.apache.zookeeper.server.quorum.QuorumPeerMain $config
              echo stopped
