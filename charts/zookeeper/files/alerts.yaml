# The alerts. templates/prometheusrule.yaml renders them, and `make generate` writes files/prometheus-rules.yaml and the
# severities in docs/runbooks.md from that. The template replaces:
#
#   $members              the label matchers of this ensemble's pods
#   $serving              a series for each member that serves clients
#   $votersDown           a series for each voter that does not; $membersDown has the observers, too
#   ${NAME}               prometheusRule.thresholds.NAME, or a number that follows from other values
#
# Each expression aggregates, so that an alert has the same labels with every kind of monitor.

alerts:
  # Critical: clients fail or are about to, or they read wrong data. The others are warnings.
  - alert: ZooKeeperHasNoLeader
    severity: critical
    for: 1m
    # A member serves only while it has a leader. So a leader that Prometheus cannot scrape does not fire this.
    expr: absent($serving)
    summary: No member serves, so clients can neither read nor write.
  - alert: ZooKeeperHasTwoLeaders
    severity: critical
    for: 1m
    # A leader that was replaced steps down within seconds.
    expr: count(max by (pod) (arkeeper_role{$members, role="leader"}) and on (pod) arkeeper_ready{$members} == 1) > 1
    summary: More than one member serves as leader, so clients see different data.
  - alert: ZooKeeperCannotLoseAMember
    severity: critical
    for: 5m
    # For each voter, so that the time begins again with each member of a roll.
    expr: |-
      ($votersDown)
      and on () max(synced_followers{$members}) < floor(max(quorum_size{$members}) / 2) + 1
      and on () max(quorum_size{$members}) > 1
    summary: '{{ $labels.pod }} is down, and the loss of another voter stops reads and writes.'
  - alert: ZooKeeperVolumeAlmostFull
    severity: critical
    for: 5m
    expr: 100 * min by (pod, volume) (arkeeper_disk_free_bytes{$members} / arkeeper_disk_total_bytes{$members}) < ${volumeFreePercent}
    summary: '{{ $labels.volume }} of {{ $labels.pod }} has {{ $value | printf "%.0f" }} % free. The member stops before it is full.'
  - alert: ZooKeeperDataDiffer
    severity: critical
    for: 1m
    expr: max by (pod) (arkeeper_data_differ{$members} == 1)
    summary: The data of {{ $labels.pod }} differ from the leader's.
  - alert: ZooKeeperTreesDiffer
    severity: critical
    for: 5m
    expr: max(arkeeper_trees_differ{$members}) == 1
    summary: The members hold different data, and none of them can heal that by itself.
  - alert: ZooKeeperRefusesGrowth
    severity: critical
    for: 0s
    expr: sum(increase(arkeeper_overloads_total{$members, kind=~"tree|volume"}[5m])) > 0
    summary: The znodes have filled their share of the heap or the volume, so changes that make them grow are refused.
  - alert: ZooKeeperCertificateExpired
    severity: critical
    for: 0s
    expr: min by (pod) (arkeeper_tls_certificate_expiry_timestamp_seconds{$members}) < time()
    summary: The certificate of {{ $labels.pod }} has expired, so new TLS connections fail.
  - alert: ZooKeeperClientCertificateExpired
    severity: critical
    for: 0s
    # A pod that keeps crashing tries only every five minutes.
    expr: max by (client) (max_over_time(arkeeper_tls_client_certificate_refused{$members}[5m])) == 1
    summary: Handshakes of the client {{ $labels.client }} fail, because its certificate has expired.

  # Members
  - alert: ZooKeeperMemberIsDown
    for: 5m
    expr: $membersDown
    summary: '{{ $labels.pod }} does not serve, or Prometheus cannot scrape it.'
  - alert: ZooKeeperMemberRestarts
    for: 0s
    expr: max by (pod) (changes(process_start_time_seconds{$members}[1h])) > ${restarts}
    summary: '{{ $labels.pod }} has restarted {{ $value }} times in an hour.'
  - alert: ZooKeeperMemberLags
    for: 5m
    expr: max by (pod) (arkeeper_lag_transactions{$members}) > ${lagTransactions}
    summary: '{{ $labels.pod }} is {{ $value }} transactions behind the leader.'
  - alert: ZooKeeperElectsRepeatedly
    for: 0s
    expr: changes(max(arkeeper_epoch{$members})[30m:15s]) > ${elections}
    summary: The members have elected a leader {{ $value }} times in 30 minutes.
  - alert: ZooKeeperHeapAlmostFull
    for: 5m
    # The least use in ten minutes is close to what remains after a garbage collection.
    expr: |-
      100 * max by (pod) (min_over_time(jvm_memory_bytes_used{$members, area="heap"}[10m])
      / jvm_memory_bytes_max{$members, area="heap"}) > ${heapPercent}
    summary: '{{ $labels.pod }} uses {{ $value | printf "%.0f" }} % of its heap even after garbage collection.'
  - alert: ZooKeeperUnrecoverableError
    for: 0s
    expr: max by (pod) (max_over_time(unrecoverable_error_count{$members}[15m])) > 0
    summary: A thread that {{ $labels.pod }} needs has failed.
  - alert: ZooKeeperFailedToApplyATransaction
    for: 0s
    expr: max by (pod) (arkeeper_apply_failed{$members}) == 1
    summary: '{{ $labels.pod }} failed to apply a transaction.'
  - alert: ZooKeeperFileIsDamaged
    for: 15m
    expr: max by (pod) (arkeeper_files_damaged{$members}) == 1
    summary: A file that {{ $labels.pod }} needs for its start is damaged, and the member does not repair it.
  - alert: ZooKeeperMemberRepairedItself
    for: 0s
    # A resync restarts the member, so the series has a gap and can change its instance.
    expr: |-
      sum by (pod) (max by (pod, kind) (arkeeper_repairs_total{$members}))
      > sum by (pod) (min by (pod, kind) (min_over_time(arkeeper_repairs_total{$members}[1h])))
    summary: '{{ $labels.pod }} has repaired damaged data by itself.'
  - alert: ZooKeeperDiskIsSuspect
    for: 0s
    expr: max by (pod) (arkeeper_disk_suspect{$members}) == 1
    summary: '{{ $labels.pod }} has needed so many repairs that it makes no more.'

  # Load and growth
  - alert: ZooKeeperIsOverloaded
    for: 2m
    # ZooKeeper divides the limit by the number of voters less one.
    expr: |-
      max by (pod) (outstanding_requests{$members})
      > on () group_left () 0.8 * ${outstandingRequests} / clamp_min(max(quorum_size{$members}) - 1, 1)
    summary: '{{ $labels.pod }} has {{ $value }} requests in progress, near the number at which clients must wait.'
  - alert: ZooKeeperRejectsClients
    for: 0s
    expr: max by (pod) (increase(connection_rejected{$members}[5m])) > 0
    summary: '{{ $labels.pod }} rejects connections of clients, because a limit is reached.'
  - alert: ZooKeeperDiskIsSlow
    for: 10m
    expr: max by (pod) (rate(fsynctime_sum{$members}[5m]) / rate(fsynctime_count{$members}[5m])) > ${fsyncMs}
    summary: Writes wait {{ $value | printf "%.0f" }} ms for the volume of {{ $labels.pod }}.
  - alert: ZooKeeperZnodesFillHeap
    for: 5m
    # From the same number on, `arkeeper doctor` warns.
    expr: 100 * max(arkeeper_tree_bytes{$members} / arkeeper_tree_limit_bytes{$members}) >= 80
    summary: The znodes take {{ $value | printf "%.0f" }} % of their share of the heap. Growth is refused at 100 %.
  - alert: ZooKeeperZnodesFillVolume
    for: 5m
    expr: 100 * max(arkeeper_stored_bytes{$members} / arkeeper_stored_limit_bytes{$members}) >= 80
    summary: The znodes take {{ $value | printf "%.0f" }} % of their share of the volume. Growth is refused at 100 %.
  - alert: ZooKeeperZnodeIsLarge
    for: 5m
    expr: max(arkeeper_large_znodes{$members}) > 0
    summary: The data or the list of children of a znode are near or above what clients can read.
  - alert: ZooKeeperSequenceCounterRunsOut
    for: 5m
    expr: 100 * max by (parent) (arkeeper_sequence_counter_used_ratio{$members})
    summary: The sequence counter of {{ $labels.parent }} has used {{ $value | printf "%.0f" }} % of its range. Sequential names repeat at 100 %.
  - alert: ZooKeeperClientReachesLimit
    for: 0s
    # A flood is left out, because the member only throttles that connection.
    expr: sum by (pod, kind) (increase(arkeeper_overloads_total{$members, kind!~"tree|volume|flood"}[5m])) > 0
    summary: '{{ $labels.pod }} refuses a client at the limit "{{ $labels.kind }}".'
  - alert: ZooKeeperQuotaIsNotEnforced
    for: 5m
    expr: max(arkeeper_unenforced_quotas{$members}) > 0
    summary: A hard quota is set, and ZooKeeper does not enforce it.
  - alert: ZooKeeperApplicationFillsQuota
    for: 5m
    expr: >-
      100 * max by (application) (arkeeper_application_znodes{$members} / arkeeper_application_znodes_limit{$members}) >= 80
      or 100 * max by (application) (arkeeper_application_bytes{$members} / arkeeper_application_bytes_limit{$members}) >= 80
    summary: The application {{ $labels.application }} uses {{ $value | printf "%.0f" }} % of its quota.
  - alert: ZooKeeperZnodesGrow
    for: 15m
    expr: max(znode_count{$members}) - max(znode_count{$members} offset 1h) > ${znodesPerHour}
    summary: There are {{ $value | humanize }} more znodes than an hour ago.
  - alert: ZooKeeperDataGrow
    for: 15m
    expr: (max(approximate_data_size{$members}) - max(approximate_data_size{$members} offset 1h)) / 1024 ^ 2 > ${dataMiBPerHour}
    summary: The znodes hold {{ $value | printf "%.0f" }} MiB more than an hour ago.
  - alert: ZooKeeperWatchesGrow
    for: 15m
    # The sum, because watches move with their clients when a member restarts.
    expr: sum(max by (pod) (watch_count{$members})) - sum(max by (pod) (watch_count{$members} offset 1h)) > ${watchesPerHour}
    summary: Clients hold {{ $value | humanize }} more watches than an hour ago.

  # Backup; only a leader with backup.target has these metrics
  - alert: ZooKeeperBackupIsBehind
    for: 0s
    expr: max(arkeeper_backup_lag_seconds{$members}) > ${backupLagSeconds}
    summary: A committed transaction has waited {{ $value | humanizeDuration }} to be archived.
  - alert: ZooKeeperBackupFails
    for: 5m
    expr: max(arkeeper_backup_failing{$members}) == 1
    summary: The backup or its verification fails.
  - alert: ZooKeeperBackupIncident
    for: 0s
    expr: max(arkeeper_backup_incidents{$members}) > 0
    summary: A clock jumped, or files of the backup were deleted.
  - alert: ZooKeeperBackupSnapshotIsOld
    for: 1h
    expr: abs(time() - max(arkeeper_backup_snapshot_timestamp_seconds{$members})) > 2 * ${snapshotHours} * 3600
    summary: The newest snapshot of the backup is older than twice backup.snapshotHours, or from the future.
  - alert: ZooKeeperBackupIsNotVerified
    for: 1h
    expr: time() - max(arkeeper_backup_verification_timestamp_seconds{$members}) > 2 * ${verifyHours} * 3600
    summary: No verification of the backup has passed in twice backup.verifyHours.

  # Certificates and logins
  - alert: ZooKeeperCertificateExpires
    for: 0s
    # certificateDays, or a thirtieth of a long lifetime (at most 90 days), but never before the last quarter.
    expr: |-
      min by (pod) (
        (
          arkeeper_tls_certificate_expiry_timestamp_seconds{$members} - time() < ${certificateDays} * 86400
          or arkeeper_tls_certificate_expiry_timestamp_seconds{$members} - time()
            < clamp_max(arkeeper_tls_certificate_lifetime_seconds{$members} / 30, 90 * 86400)
        )
        unless arkeeper_tls_certificate_expiry_timestamp_seconds{$members} - time()
          > arkeeper_tls_certificate_lifetime_seconds{$members} / 4
      ) / 86400
    summary: The certificate of {{ $labels.pod }} has {{ $value | printf "%.1f" }} days left.
  - alert: ZooKeeperClientCertificateExpires
    for: 0s
    # Members have these series only in the last quarter of the lifetime.
    expr: |-
      min by (client) (
        arkeeper_tls_client_certificate_expiry_timestamp_seconds{$members} - time()
          < clamp_min(arkeeper_tls_client_certificate_lifetime_seconds{$members} / 30, ${certificateDays} * 86400)
      ) / 86400
    summary: The certificate of the client {{ $labels.client }} has {{ $value | printf "%.1f" }} days left.
  - alert: ZooKeeperCertificateRejected
    for: 0s
    expr: max by (pod) (arkeeper_tls_material_refused{$members}) == 1
    summary: '{{ $labels.pod }} cannot use its new certificate, and keeps the previous one.'
  - alert: ZooKeeperLoginProblem
    for: 10m
    expr: max by (pod) (arkeeper_auth_warnings{$members}) > 0
    summary: '{{ $labels.pod }} cannot use a password, a keytab or the KDC.'
  - alert: ZooKeeperUnknownHostOnMemberPorts
    for: 0s
    expr: sum by (pod) (increase(arkeeper_refused_connections_total{$members}[15m])) > 0
    summary: '{{ $labels.pod }} refused connections on the ports between members.'
