# values: {prometheusRule: {enabled: true}}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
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
  groups:
    - name: "default/myzk-zookeeper"
      rules:
        - alert: ZooKeeperHasNoLeader
          expr: |-
            absent(arkeeper_ready{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} == 1)
          for: 1m
          labels:
            severity: "critical"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "No member serves, so clients can neither read nor write."
            runbook: docs/runbooks.md#zookeeperhasnoleader
        - alert: ZooKeeperHasTwoLeaders
          expr: |-
            count(max by (pod) (arkeeper_role{namespace="default", pod=~"myzk-zookeeper-[0-9]+", role="leader"}) and on (pod) arkeeper_ready{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} == 1) > 1
          for: 1m
          labels:
            severity: "critical"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "More than one member serves as leader, so clients see different data."
            runbook: docs/runbooks.md#zookeeperhastwoleaders
        - alert: ZooKeeperCannotLoseAMember
          expr: |-
            (count by (namespace, pod) (arkeeper_ready{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} == 0)
            or absent(arkeeper_ready{namespace="default", pod="myzk-zookeeper-0"})
            or absent(arkeeper_ready{namespace="default", pod="myzk-zookeeper-1"})
            or absent(arkeeper_ready{namespace="default", pod="myzk-zookeeper-2"}))
            and on () max(synced_followers{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) < floor(max(quorum_size{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) / 2) + 1
            and on () max(quorum_size{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) > 1
          for: 5m
          labels:
            severity: "critical"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} is down, and the loss of another voter stops reads and writes."
            runbook: docs/runbooks.md#zookeepercannotloseamember
        - alert: ZooKeeperVolumeAlmostFull
          expr: |-
            100 * min by (pod, volume) (arkeeper_disk_free_bytes{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} / arkeeper_disk_total_bytes{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) < 10
          for: 5m
          labels:
            severity: "critical"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.volume }} of {{ $labels.pod }} has {{ $value | printf \"%.0f\" }} % free. The member stops before it is full."
            runbook: docs/runbooks.md#zookeepervolumealmostfull
        - alert: ZooKeeperDataDiffer
          expr: |-
            max by (pod) (arkeeper_data_differ{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} == 1)
          for: 1m
          labels:
            severity: "critical"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The data of {{ $labels.pod }} differ from the leader's."
            runbook: docs/runbooks.md#zookeeperdatadiffer
        - alert: ZooKeeperTreesDiffer
          expr: |-
            max(arkeeper_trees_differ{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) == 1
          for: 5m
          labels:
            severity: "critical"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The members hold different data, and none of them can heal that by itself."
            runbook: docs/runbooks.md#zookeepertreesdiffer
        - alert: ZooKeeperRefusesGrowth
          expr: |-
            sum(increase(arkeeper_overloads_total{namespace="default", pod=~"myzk-zookeeper-[0-9]+", kind=~"tree|volume"}[5m])) > 0
          for: 0s
          labels:
            severity: "critical"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The znodes have filled their share of the heap or the volume, so changes that make them grow are refused."
            runbook: docs/runbooks.md#zookeeperrefusesgrowth
        - alert: ZooKeeperCertificateExpired
          expr: |-
            min by (pod) (arkeeper_tls_certificate_expiry_timestamp_seconds{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) < time()
          for: 0s
          labels:
            severity: "critical"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The certificate of {{ $labels.pod }} has expired, so new TLS connections fail."
            runbook: docs/runbooks.md#zookeepercertificateexpired
        - alert: ZooKeeperClientCertificateExpired
          expr: |-
            max by (client) (max_over_time(arkeeper_tls_client_certificate_refused{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}[5m])) == 1
          for: 0s
          labels:
            severity: "critical"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "Handshakes of the client {{ $labels.client }} fail, because its certificate has expired."
            runbook: docs/runbooks.md#zookeeperclientcertificateexpired
        - alert: ZooKeeperMemberIsDown
          expr: |-
            count by (namespace, pod) (arkeeper_ready{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} == 0)
            or absent(arkeeper_ready{namespace="default", pod="myzk-zookeeper-0"})
            or absent(arkeeper_ready{namespace="default", pod="myzk-zookeeper-1"})
            or absent(arkeeper_ready{namespace="default", pod="myzk-zookeeper-2"})
          for: 5m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} does not serve, or Prometheus cannot scrape it."
            runbook: docs/runbooks.md#zookeepermemberisdown
        - alert: ZooKeeperMemberRestarts
          expr: |-
            max by (pod) (changes(process_start_time_seconds{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}[1h])) > 3
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} has restarted {{ $value }} times in an hour."
            runbook: docs/runbooks.md#zookeepermemberrestarts
        - alert: ZooKeeperMemberLags
          expr: |-
            max by (pod) (arkeeper_lag_transactions{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) > 1000
          for: 5m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} is {{ $value }} transactions behind the leader."
            runbook: docs/runbooks.md#zookeepermemberlags
        - alert: ZooKeeperElectsRepeatedly
          expr: |-
            changes(max(arkeeper_epoch{namespace="default", pod=~"myzk-zookeeper-[0-9]+"})[30m:15s]) > 4
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The members have elected a leader {{ $value }} times in 30 minutes."
            runbook: docs/runbooks.md#zookeeperelectsrepeatedly
        - alert: ZooKeeperHeapAlmostFull
          expr: |-
            100 * max by (pod) (min_over_time(jvm_memory_bytes_used{namespace="default", pod=~"myzk-zookeeper-[0-9]+", area="heap"}[10m])
            / jvm_memory_bytes_max{namespace="default", pod=~"myzk-zookeeper-[0-9]+", area="heap"}) > 80
          for: 5m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} uses {{ $value | printf \"%.0f\" }} % of its heap even after garbage collection."
            runbook: docs/runbooks.md#zookeeperheapalmostfull
        - alert: ZooKeeperUnrecoverableError
          expr: |-
            max by (pod) (max_over_time(unrecoverable_error_count{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}[15m])) > 0
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "A thread that {{ $labels.pod }} needs has failed."
            runbook: docs/runbooks.md#zookeeperunrecoverableerror
        - alert: ZooKeeperFailedToApplyATransaction
          expr: |-
            max by (pod) (arkeeper_apply_failed{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) == 1
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} failed to apply a transaction."
            runbook: docs/runbooks.md#zookeeperfailedtoapplyatransaction
        - alert: ZooKeeperFileIsDamaged
          expr: |-
            max by (pod) (arkeeper_files_damaged{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) == 1
          for: 15m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "A file that {{ $labels.pod }} needs for its start is damaged, and the member does not repair it."
            runbook: docs/runbooks.md#zookeeperfileisdamaged
        - alert: ZooKeeperMemberRepairedItself
          expr: |-
            sum by (pod) (max by (pod, kind) (arkeeper_repairs_total{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}))
            > sum by (pod) (min by (pod, kind) (min_over_time(arkeeper_repairs_total{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}[1h])))
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} has repaired damaged data by itself."
            runbook: docs/runbooks.md#zookeepermemberrepaireditself
        - alert: ZooKeeperDiskIsSuspect
          expr: |-
            max by (pod) (arkeeper_disk_suspect{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) == 1
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} has needed so many repairs that it makes no more."
            runbook: docs/runbooks.md#zookeeperdiskissuspect
        - alert: ZooKeeperIsOverloaded
          expr: |-
            max by (pod) (outstanding_requests{namespace="default", pod=~"myzk-zookeeper-[0-9]+"})
            > on () group_left () 0.8 * 1000 / clamp_min(max(quorum_size{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) - 1, 1)
          for: 2m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} has {{ $value }} requests in progress, near the number at which clients must wait."
            runbook: docs/runbooks.md#zookeeperisoverloaded
        - alert: ZooKeeperRejectsClients
          expr: |-
            max by (pod) (increase(connection_rejected{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}[5m])) > 0
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} rejects connections of clients, because a limit is reached."
            runbook: docs/runbooks.md#zookeeperrejectsclients
        - alert: ZooKeeperDiskIsSlow
          expr: |-
            max by (pod) (rate(fsynctime_sum{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}[5m]) / rate(fsynctime_count{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}[5m])) > 50
          for: 10m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "Writes wait {{ $value | printf \"%.0f\" }} ms for the volume of {{ $labels.pod }}."
            runbook: docs/runbooks.md#zookeeperdiskisslow
        - alert: ZooKeeperZnodesFillHeap
          expr: |-
            100 * max(arkeeper_tree_bytes{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} / arkeeper_tree_limit_bytes{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) >= 80
          for: 5m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The znodes take {{ $value | printf \"%.0f\" }} % of their share of the heap. Growth is refused at 100 %."
            runbook: docs/runbooks.md#zookeeperznodesfillheap
        - alert: ZooKeeperZnodesFillVolume
          expr: |-
            100 * max(arkeeper_stored_bytes{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} / arkeeper_stored_limit_bytes{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) >= 80
          for: 5m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The znodes take {{ $value | printf \"%.0f\" }} % of their share of the volume. Growth is refused at 100 %."
            runbook: docs/runbooks.md#zookeeperznodesfillvolume
        - alert: ZooKeeperZnodeIsLarge
          expr: |-
            max(arkeeper_large_znodes{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) > 0
          for: 5m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The data or the list of children of a znode are near or above what clients can read."
            runbook: docs/runbooks.md#zookeeperznodeislarge
        - alert: ZooKeeperSequenceCounterRunsOut
          expr: |-
            100 * max by (parent) (arkeeper_sequence_counter_used_ratio{namespace="default", pod=~"myzk-zookeeper-[0-9]+"})
          for: 5m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The sequence counter of {{ $labels.parent }} has used {{ $value | printf \"%.0f\" }} % of its range. Sequential names repeat at 100 %."
            runbook: docs/runbooks.md#zookeepersequencecounterrunsout
        - alert: ZooKeeperClientReachesLimit
          expr: |-
            sum by (pod, kind) (increase(arkeeper_overloads_total{namespace="default", pod=~"myzk-zookeeper-[0-9]+", kind!~"tree|volume|flood"}[5m])) > 0
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} refuses a client at the limit \"{{ $labels.kind }}\"."
            runbook: docs/runbooks.md#zookeeperclientreacheslimit
        - alert: ZooKeeperQuotaIsNotEnforced
          expr: |-
            max(arkeeper_unenforced_quotas{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) > 0
          for: 5m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "A hard quota is set, and ZooKeeper does not enforce it."
            runbook: docs/runbooks.md#zookeeperquotaisnotenforced
        - alert: ZooKeeperApplicationFillsQuota
          expr: |-
            100 * max by (application) (arkeeper_application_znodes{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} / arkeeper_application_znodes_limit{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) >= 80 or 100 * max by (application) (arkeeper_application_bytes{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} / arkeeper_application_bytes_limit{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) >= 80
          for: 5m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The application {{ $labels.application }} uses {{ $value | printf \"%.0f\" }} % of its quota."
            runbook: docs/runbooks.md#zookeeperapplicationfillsquota
        - alert: ZooKeeperZnodesGrow
          expr: |-
            max(znode_count{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) - max(znode_count{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} offset 1h) > 100000
          for: 15m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "There are {{ $value | humanize }} more znodes than an hour ago."
            runbook: docs/runbooks.md#zookeeperznodesgrow
        - alert: ZooKeeperDataGrow
          expr: |-
            (max(approximate_data_size{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) - max(approximate_data_size{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} offset 1h)) / 1024 ^ 2 > 100
          for: 15m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The znodes hold {{ $value | printf \"%.0f\" }} MiB more than an hour ago."
            runbook: docs/runbooks.md#zookeeperdatagrow
        - alert: ZooKeeperWatchesGrow
          expr: |-
            sum(max by (pod) (watch_count{namespace="default", pod=~"myzk-zookeeper-[0-9]+"})) - sum(max by (pod) (watch_count{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} offset 1h)) > 100000
          for: 15m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "Clients hold {{ $value | humanize }} more watches than an hour ago."
            runbook: docs/runbooks.md#zookeeperwatchesgrow
        - alert: ZooKeeperBackupIsBehind
          expr: |-
            max(arkeeper_backup_lag_seconds{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) > 60
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "A committed transaction has waited {{ $value | humanizeDuration }} to be archived."
            runbook: docs/runbooks.md#zookeeperbackupisbehind
        - alert: ZooKeeperBackupFails
          expr: |-
            max(arkeeper_backup_failing{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) == 1
          for: 5m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The backup or its verification fails."
            runbook: docs/runbooks.md#zookeeperbackupfails
        - alert: ZooKeeperBackupIncident
          expr: |-
            max(arkeeper_backup_incidents{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) > 0
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "A clock jumped, or files of the backup were deleted."
            runbook: docs/runbooks.md#zookeeperbackupincident
        - alert: ZooKeeperBackupSnapshotIsOld
          expr: |-
            abs(time() - max(arkeeper_backup_snapshot_timestamp_seconds{namespace="default", pod=~"myzk-zookeeper-[0-9]+"})) > 2 * 24 * 3600
          for: 1h
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The newest snapshot of the backup is older than twice backup.snapshotHours, or from the future."
            runbook: docs/runbooks.md#zookeeperbackupsnapshotisold
        - alert: ZooKeeperBackupIsNotVerified
          expr: |-
            time() - max(arkeeper_backup_verification_timestamp_seconds{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) > 2 * 24 * 3600
          for: 1h
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "No verification of the backup has passed in twice backup.verifyHours."
            runbook: docs/runbooks.md#zookeeperbackupisnotverified
        - alert: ZooKeeperCertificateExpires
          expr: |-
            min by (pod) (
              (
                arkeeper_tls_certificate_expiry_timestamp_seconds{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} - time() < 14 * 86400
                or arkeeper_tls_certificate_expiry_timestamp_seconds{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} - time()
                  < clamp_max(arkeeper_tls_certificate_lifetime_seconds{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} / 30, 90 * 86400)
              )
              unless arkeeper_tls_certificate_expiry_timestamp_seconds{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} - time()
                > arkeeper_tls_certificate_lifetime_seconds{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} / 4
            ) / 86400
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The certificate of {{ $labels.pod }} has {{ $value | printf \"%.1f\" }} days left."
            runbook: docs/runbooks.md#zookeepercertificateexpires
        - alert: ZooKeeperClientCertificateExpires
          expr: |-
            min by (client) (
              arkeeper_tls_client_certificate_expiry_timestamp_seconds{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} - time()
                < clamp_min(arkeeper_tls_client_certificate_lifetime_seconds{namespace="default", pod=~"myzk-zookeeper-[0-9]+"} / 30, 14 * 86400)
            ) / 86400
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "The certificate of the client {{ $labels.client }} has {{ $value | printf \"%.1f\" }} days left."
            runbook: docs/runbooks.md#zookeeperclientcertificateexpires
        - alert: ZooKeeperCertificateRejected
          expr: |-
            max by (pod) (arkeeper_tls_material_refused{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) == 1
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} cannot use its new certificate, and keeps the previous one."
            runbook: docs/runbooks.md#zookeepercertificaterejected
        - alert: ZooKeeperLoginProblem
          expr: |-
            max by (pod) (arkeeper_auth_warnings{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}) > 0
          for: 10m
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} cannot use a password, a keytab or the KDC."
            runbook: docs/runbooks.md#zookeeperloginproblem
        - alert: ZooKeeperUnknownHostOnMemberPorts
          expr: |-
            sum by (pod) (increase(arkeeper_refused_connections_total{namespace="default", pod=~"myzk-zookeeper-[0-9]+"}[15m])) > 0
          for: 0s
          labels:
            severity: "warning"
            namespace: "default"
            ensemble: "myzk-zookeeper"
          annotations:
            summary: "{{ $labels.pod }} refused connections on the ports between members."
            runbook: docs/runbooks.md#zookeeperunknownhostonmemberports
