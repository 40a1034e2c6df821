# Values of the Arkeeper ZooKeeper chart.
#
# An empty value or section means its default. The chart refuses keys that are not in this file, and values that cannot
# work. It lists all problems at once. A word from a list may have any letter case. The chart also accepts the values of
# Bitnami's chart: see files/other-charts.yaml. Editors can read values.schema.json.
#
# To add a value, add it here and to values.schema.json, and run `make generate`. Until then the chart refuses it as
# unknown, because the templates read only files/values.json.

# ---------------------------------------------------------------------------------------------------------------------
# Ensemble
# ---------------------------------------------------------------------------------------------------------------------

# -- Voting members. Each write waits for a majority of them. An even number slows writes down and makes
# nothing safer: 3 survive the loss of 1, 5 the loss of 2, 7 the loss of 3. With 1, every restart interrupts the service.
# A change scales the running ensemble and restarts none of the members that stay. New members get a vote once they are
# in sync. Members that are removed give up their vote before they stop. 0 parks the ensemble: all pods stop, observers
# too, and the volumes keep the data (docs/platforms.md).
# Accepts: 0, 1, 3, 5, 7
servers: 3

# -- Members that never vote. They add capacity for reads: each one serves clients with all data and forwards writes to
# the leader. They do not count for the majority, so they do not slow down writes. They are in a StatefulSet of their
# own, RELEASE-zookeeper-observer, with the same settings. The client Service includes them. A change restarts no member.
# Accepts: 0 to 100
observers: 0

# -- Set by `arkeeper adopt`: members with empty volumes form no new ensemble, and wait until the command names the old
# one. A change restarts no member.
adopt: false

# -- Members that a voluntary disruption, such as a node drain, must leave running. At least a majority, (servers/2)+1,
# and at most servers-1, because a budget that allows no disruption blocks every drain. If it is not set, it is
# servers-1: one member at a time, so that the ensemble can still lose another one. For servers=1 only 0 is possible.
# Accepts: 0 to 6
# minAvailable: 2

# ---------------------------------------------------------------------------------------------------------------------
# CPU and memory of each member
# ---------------------------------------------------------------------------------------------------------------------

# -- Heap of the JVM, in the JVM's binary units: 2G is 2Gi. It is both -Xms and -Xmx, so that the JVM reserves it at its
# start. All znodes are in the heap.
heap: 2G

resources:
  requests:
    # -- CPU request, in cores (0.5) or millicores (500m). Empty: no request. It also sizes the member's thread pools,
    # whatever the node has. Above 4, pools of threads answer the reads.
    cpu: 500m
    # -- Memory request. It should be more than `heap`, because threads, direct buffers and the JVM itself need memory
    # besides, and a node that runs short evicts the pods that use more than they request. A request that equals the heap
    # gives a warning, and a smaller one is refused. Units differ: 2G is less than 2Gi here.
    memory: 3Gi
    # -- Request for the node's local disk, for namespaces whose quota requires one. The members write only /tmp there,
    # and their data if `ephemeral` is set.
    # ephemeral-storage: 100Mi
  # -- Limits for `cpu`, `memory` and `ephemeral-storage`; none by default. A memory limit must be more than `heap` and
  # at least the request; the heap is limited without it. Programs in the pod, such as `zkCli.sh` and `export`, refuse to start
  # if it leaves them no room beside the member. A CPU limit throttles heartbeats and elections: do not set one
  # unless you must.
  limits: {}

# ---------------------------------------------------------------------------------------------------------------------
# Storage of each member
# ---------------------------------------------------------------------------------------------------------------------

# -- Size of each member's volume, which holds the transaction log and the snapshots. The znodes can take about
# a third of it. `arkeeper upgrade` can enlarge it if the storage class allows that; `helm upgrade` cannot.
storage: 50Gi

# -- Storage class of the volumes. Empty: the cluster's default class. "-": no class, for volumes that you create.
# Kubernetes cannot change it later.
storageClass: ""

txnLog:
  # -- Size of a second volume for the transaction log. Empty: the log is on the same volume as the snapshots. Each write
  # waits for the log, so a separate disk keeps snapshots from delaying writes. It can grow like `storage`, but cannot
  # be added or removed later: a member does not start without its existing log.
  storage: ""
  # -- Storage class of the second volume, as above. Kubernetes cannot change it later.
  storageClass: ""
  # -- Label selector for the second volume, as `claimSelector` is for the first. Kubernetes cannot change it later.
  claimSelector: {}

claimRetention:
  # -- What happens to the volumes when the StatefulSet is deleted, as by helm uninstall. Delete needs
  # Kubernetes 1.27.
  # Accepts: Retain, Delete
  whenDeleted: Retain
  # -- What happens to the volumes of members that a lower `servers` removes. Delete needs Kubernetes 1.27.
  # Accepts: Retain, Delete
  whenScaled: Retain

# -- More labels for the volume claims. Kubernetes cannot change them later.
claimLabels: {}

# -- Annotations for the volume claims. Kubernetes cannot change them later.
claimAnnotations: {}

# -- Label selector with `matchLabels` and `matchExpressions`, by which the claims bind only certain empty volumes that an
# administrator has made. Set `storageClass` to the class of these volumes, or to "-" if they have none. Most provisioners
# create no volume for a claim with a selector. Kubernetes cannot change it later.
claimSelector: {}

# -- Whether the data is in the pods' ephemeral storage instead of on volumes, for tests. `storage` is then its limit. A
# container that restarts keeps its data. A pod that is deleted loses it, so deleting all pods at once loses all data.
ephemeral: false

# -- Whether a new ensemble may start empty although the release has claims or a StatefulSet of another chart. Otherwise
# Helm refuses that, or the members wait, so that a swapped chart does not leave its data behind. It deletes nothing, and
# takes the members' permission to read claims away.
startEmpty: false

# -- For volumes that were restored under another namespace, name or cluster domain, as by Velero or from snapshots: the
# ensemble that they were copied from, as NAMESPACE/STATEFULSET. The members then start as an ensemble of their own
# (docs/backup.md).
restoredFrom: ""

# ---------------------------------------------------------------------------------------------------------------------
# Ports, all different. A port below 1024 works only if the container runtime lets non-root processes use it.
# ---------------------------------------------------------------------------------------------------------------------

# -- Port for clients.
# Accepts: 1 to 65535
clientPort: 2181

# -- Port on which the leader accepts followers. It cannot change once the ensemble has formed.
# Accepts: 1 to 65535
serverPort: 2888

# -- Port for leader elections. It cannot change once the ensemble has formed.
# Accepts: 1 to 65535
leaderElectionPort: 3888

# -- Read-only HTTP port on the pod network: probes, metrics and the member's status. Members also use it to find each
# other when they form the ensemble.
# Accepts: 1 to 65535
httpPort: 8080

# -- HTTP port for requests that change a member (log level, stop). It listens only on the pod's loopback, so a user
# needs the right to exec or port-forward.
# Accepts: 1 to 65535
controlPort: 8081

# -- Port for clients with TLS, if `tls.enabled` is set.
# Accepts: 1 to 65535
secureClientPort: 2281

# -- With TLS, members use this port instead of `httpPort` among themselves. Both sides need a certificate.
# Accepts: 1 to 65535
httpsPort: 8443

# ---------------------------------------------------------------------------------------------------------------------
# TLS
# ---------------------------------------------------------------------------------------------------------------------

tls:
  # -- Whether clients and members use TLS. Clients then connect to `secureClientPort`, and `clientPort` listens only on
  # each pod's loopback. A change restarts the members one at a time, and they switch step by step without losing the
  # quorum. Set `plaintextClients` before you turn TLS on or off, so that no client is cut off. When you turn it off, keep
  # the source of the certificates as it is.
  enabled: false
  # -- Whether clients can also connect without TLS, on `clientPort`, while you move them to or from TLS.
  plaintextClients: false
  # -- Whether clients need a certificate from a CA in ca.crt. With want, a certificate is optional, but must be valid.
  # Members always need one for each other.
  # Accepts: need, want, none
  clientAuth: need
  # -- Whether the chart makes the certificates if neither `existingSecret` nor `certManager` is set. They are in the
  # Secrets RELEASE-zookeeper-tls for members and RELEASE-zookeeper-tls-client for clients, which all have the same identity
  # in ACLs. Upgrades keep them, and renew them after two thirds of their validity. If you render manifests without a
  # cluster, as GitOps does, render templates/secret-tls.yaml once and set `existingSecret`.
  selfSigned: true
  # -- Validity of these certificates in days.
  # Accepts: 1 to 3650
  selfSignedDays: 365
  # -- Number of the chart's CA that issues these certificates. ca.crt has the previous, the current and the next CA. To
  # replace the CA, first give all clients the current ca.crt, then raise this number by one: no connection fails. Each CA
  # issues for ten years. NOTES.txt says when to replace it.
  # Accepts: 1 to 1000000
  selfSignedAuthority: 1
  # -- A Secret with tls.crt, tls.key and ca.crt, as cert-manager makes it. The certificate needs the members' names,
  # and the client Service's if clients connect through that. Members reload a changed Secret without a restart.
  existingSecret: ""
  certManager:
    issuerRef:
      # -- The cert-manager issuer that issues the certificate. Empty: cert-manager is not used.
      name: ""
      # -- Issuer or ClusterIssuer.
      kind: Issuer
      # -- API group of the issuer.
      group: cert-manager.io
    # -- Validity of the certificate, at least 1h.
    duration: 2160h
    # -- How long before its expiry the certificate is renewed: at least 5m, and less than `duration`. With a `duration`
    # of 720h or less, the default is a third of it.
    renewBefore: 720h
  caBundle:
    # -- A ConfigMap with the CAs that members trust, such as one of trust-manager. It replaces ca.crt of `existingSecret` or
    # `certManager`, so it needs the members' own CA, too. Members reload a changed bundle without a restart.
    existingConfigMap: ""
    # -- A Secret with these CAs, instead of a ConfigMap.
    existingSecret: ""
    # -- The key that has the CAs, in PEM.
    key: ca.crt
  # -- More DNS names and IP addresses for the certificate, such as those of `externalAccess`.
  extraNames: []

# ---------------------------------------------------------------------------------------------------------------------
# Applications
# ---------------------------------------------------------------------------------------------------------------------

# -- The applications that share the ensemble, by name, such as solr: {path: /solr}. The name is the login. Only that
# login and the superuser can use the path, whatever the ACLs allow, and the login can use no other path. The path is the
# application's chroot, and members create it. An application that names and creates its paths itself gets
# paths: [/dubbo, /services] instead. An entry can also have quota: {znodes: 200000, bytes: 256Mi}, readers: [LOGIN] for
# logins that may read, readersIgnoreAcls: true, and mode: report, with which members refuse nothing and record what they
# would refuse. Passwords are in the Secret RELEASE-zookeeper-applications, which 'arkeeper application secret NAME'
# creates. A change restarts no member and takes effect after about a minute.
applications: {}

# ---------------------------------------------------------------------------------------------------------------------
# Authentication
# ---------------------------------------------------------------------------------------------------------------------

auth:
  users:
    # -- A Secret with the users: each key is a user name, its value the password, of at least 12 characters. Clients log in
    # by SASL with DIGEST-MD5, and ACLs name them sasl:NAME. Members reload a changed Secret without a restart. DIGEST-MD5
    # hides the password but encrypts no data: use it with `tls`. Java clients need zookeeper.fips-mode=false.
    existingSecret: ""
  # -- Whether a client must authenticate: with a password or Kerberos, or by a certificate if `tls` asks for one. Otherwise
  # its session ends at its first request. Have all clients authenticate before you set it. A change restarts the members
  # one at a time.
  required: false
  # -- ACL of the path /, in the form of `chroots`, such as sasl:admin:cdrwa. Empty: every client that can connect can
  # create paths there. It does not protect the znodes below, because ACLs are not inherited. It is set once, and only if no
  # client has changed the ACL. A change restarts no member.
  rootAcl: []
  # -- Whether `controlPort` requires a token that only kubectl exec can read. Without it, each process that reaches that
  # port is the superuser: a sidecar, kubectl port-forward, or with hostNetwork every process on the node. A change
  # restarts the members one at a time.
  controlToken: false
  kerberos:
    # -- A Secret whose key krb5.keytab has the members' Kerberos keys. Members reload a changed Secret without a restart.
    # Empty: no Kerberos.
    keytabSecret: ""
    # -- Principal of the members, SERVICE/HOST@REALM. _HOST stands for each member's DNS name: clients request a ticket for
    # the name that DNS has for the member's address.
    principal: ""
    # -- Content of krb5.conf: the realm and its KDC. A change restarts the members one at a time.
    krb5Conf: ""
  quorum:
    # -- A Secret with which members authenticate to each other without TLS: each key is a user name, its value the
    # password, as in `auth.users`. It encrypts no data.
    existingSecret: ""
    # -- The user of this Secret as which members log in to each other.
    user: member
    # -- Whether members must log in to each other. For a new ensemble: require. For a running one, set accept (members
    # accept a login), then offer (they also log in), then require. Wait after each step until all pods have restarted. To
    # turn it off, go back in the same steps.
    # Accepts: accept, offer, require
    mode: require

# ---------------------------------------------------------------------------------------------------------------------
# Backup
# ---------------------------------------------------------------------------------------------------------------------

backup:
  # -- Where the leader archives every transaction and regular snapshots: s3://BUCKET/PREFIX or file:///FOLDER. Each
  # ensemble needs a target of its own. Empty: no backup. A change of `backup` restarts the members one at a time.
  target: ""
  # -- A volume claim that all members can write (ReadWriteMany). It is mounted at the folder of `backup.target`. Empty:
  # `extraVolumeMounts` has a volume for that folder.
  existingClaim: ""
  s3:
    # -- The S3-compatible server, such as https://s3.example.com. `networkPolicy.egress` allows its port.
    endpoint: ""
    # -- A Secret with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, optionally AWS_SESSION_TOKEN, and the server's CA as
    # ca.crt unless that is a public one. Members reload a changed Secret without a restart.
    existingSecret: ""
    # -- Region of the bucket.
    region: us-east-1
    # -- Whether the bucket is addressed as BUCKET.HOST instead of HOST/BUCKET.
    virtualHosted: false
    # -- The header x-amz-server-side-encryption of each file, which a bucket's policy can require: AES256, aws:kms,
    # aws:kms:dsse, or Alibaba's KMS or SM4. Empty: the bucket's default.
    # Accepts: empty, AES256, aws:kms, aws:kms:dsse, KMS, SM4
    serverSideEncryption: ""
    # -- The id or ARN of the KMS key for `serverSideEncryption`. Empty: the server chooses the key.
    kmsKeyId: ""
  encryption:
    # -- A Secret whose entry `key` encrypts the backup; all its entries decrypt. Keep a copy outside the cluster. Empty: no
    # encryption.
    existingSecret: ""
  # -- Days for which every point in time stays restorable. The newest state always stays.
  # Accepts: 1 to 365
  retentionDays: 7
  # -- Hours between two snapshots. A long log causes one earlier.
  # Accepts: 1 to 8760
  snapshotHours: 24
  # -- Hours between two verifications; 0 for none. Each replays the backup in the leader's pod, beside the member's heap.
  # Accepts: 0 to 8760
  verifyHours: 24

# ---------------------------------------------------------------------------------------------------------------------
# Timing and limits
# ---------------------------------------------------------------------------------------------------------------------

# -- One tick in milliseconds. It is the heartbeat interval and the unit of initTicks and syncTicks. Session
# timeouts are between 2 and 20 ticks. A shorter tick detects a lost member sooner, but tolerates shorter GC pauses.
# Accepts: 100 to 60000
tickTimeMs: 2000

# -- Ticks in which a member must connect to the leader and load its snapshot, at least syncTicks. Raise it if members
# time out while they load a large snapshot. The time depends on the size of the data more than on the network.
# Accepts: 1 to 10000
initTicks: 10

# -- Ticks that a follower may fall behind before the leader disconnects it.
# Accepts: 1 to 10000
syncTicks: 5

# -- Use ZooKeeper's own request path, watches and elections, which are slower, and keep the member's guards and limits.
# It turns both values of failover off.
stockZooKeeper: false

# -- Give the four-letter command mntr the names and labels of /metrics. Most monitoring agents cannot read that.
mntrLabels: false

failover:
  # -- Replace a leader that a majority has not heard for one tick, or for a fifth of syncTicks if that is longer, at least 1 s.
  # Off: wait for syncTicks, as ZooKeeper does.
  detectSilence: true
  # -- Keep clients' connections through an election, for at most 5 s without a quorum, and close each before its
  # session can expire.
  # Off: close them all in an election, as ZooKeeper does.
  holdConnections: true

healing:
  # -- Whether a member repairs itself: it takes a full copy if its files are damaged or its data differ from a majority's, and
  # replaces a file that is damaged while it runs. Off: it still checks, reports and replaces deleted files, and otherwise waits for
  # `arkeeper member resync`.
  enabled: true
  # -- Seconds between two readings of the files that a member's next start would need. It reads 2 MiB a second.
  # Accepts: 1 or more
  checkSeconds: 86400
  # -- After so many repairs within seven days, a member takes its disk for suspect and makes no more.
  # Accepts: 1 or more
  repairsPerWeek: 3

# -- Connections from one client address to one member, 0 = unlimited. Clients behind one address share them.
# Accepts: 0 or more
clientCnxns: 60

limits:
  # -- Connections from all addresses to one member, 0 = unlimited.
  # Accepts: 0 or more
  connections: 2000
  # -- Largest request in bytes, ZooKeeper's jute.maxbuffer. Clients need the same jute.maxbuffer to send
  # larger requests and to read larger responses. Znodes are meant for kilobytes.
  # Accepts: 65536 to 1073741824
  requestBytes: 1048575
  # -- Requests in progress in one member. Above that, clients that already have a request in progress must wait.
  # Accepts: 1 or more
  outstandingRequests: 1000
  # -- Bytes of all requests above 128 KiB that are in progress in one member, at least `requestBytes`. Above that, the
  # member throttles such a request. It also does so when the free heap has no room for the request.
  # Accepts: 65536 or more
  largeRequestBytes: 104857600
  # -- Sessions that clients can begin or resume in one member per second, 0 = unlimited. Each one is a write. Above that,
  # the member closes the connection, and the client tries again. So the clients of a lost member reconnect at this rate.
  # Accepts: 0 or more
  sessionsPerSecond: 1000
  # -- Malformed messages that one member accepts from clients per second, from all addresses together, 0 = unlimited. Above
  # that, the member blocks each address that sends one, until 10 s after its last one. Open connections stay.
  # Accepts: 0 or more
  malformedPerSecond: 20
  # -- Percent of the heap, after its first 32 MiB, that the znodes can take. Above that, the leader refuses changes that make
  # them grow; reads, deletes and locks still work. A higher value is not tested. 0 turns this off, and also the limits for
  # lists of children, ACLs, ephemeral nodes, watches and logins.
  # Accepts: 0 to 100
  treePercent: 60
  # -- Four-letter commands that each client can run on `clientPort`; "*" for all. srvr and stat always work, but stat lists
  # the clients only if it is named here. Some of the others are expensive (dump, wchc, wchp) or change something (crst, srst,
  # stmk). If cons or stat is named, `httpPort` lists the clients too, unless clients need TLS or a login.
  words: [srvr, mntr, ruok]

# ---------------------------------------------------------------------------------------------------------------------
# Snapshots
# ---------------------------------------------------------------------------------------------------------------------

# -- Snapshots that a purge keeps, with their logs, while the volume has room.
# Accepts: 3 or more
snapRetain: 3

# -- Hours between two purges. 0 = only when a volume runs low.
# Accepts: 0 to 8760
purgeHours: 1

# ---------------------------------------------------------------------------------------------------------------------
# Other ZooKeeper settings
# ---------------------------------------------------------------------------------------------------------------------

# -- Other keys of zoo.cfg with their values, such as snapCount: 50000. The chart refuses numbers with which ZooKeeper cannot
# run, and keys that the member sets itself; most of them have a value of their own here. A change restarts the
# members one at a time.
extraConfig: {}

# -- Paths that the leader creates, for clients that use a chroot. Each entry has a path, such as /solr, and optionally an
# acl, a list of entries such as world:anyone:cdrwa (the default), digest:USER:HASH:cdrwa, sasl:ID:cdrwa,
# x509:SUBJECT:cdrwa or ip:ADDRESS:r. Missing parent paths get the same acl. It does not protect the znodes below the
# path, because ACLs are not inherited: each has the ACL that its creator gives it. An existing path is not changed. A change
# restarts no member and takes effect after about a minute.
chroots: []

# ---------------------------------------------------------------------------------------------------------------------
# Placement
# ---------------------------------------------------------------------------------------------------------------------

# -- Whether members run on different nodes (kubernetes.io/hostname). hard: always; a member without a node of its own
# stays pending. soft: where possible. Empty: the scheduler decides. Except with hard, the loss of one node can cost the
# majority.
# Accepts: hard, soft, empty
antiAffinity: hard

# -- Whether members are spread over zones (topology.kubernetes.io/zone). hard: the numbers of members in two zones differ
# by at most one. soft: where possible. Empty: the scheduler decides. If the nodes have no zone label, soft has no effect,
# and with hard the members stay pending.
# Accepts: hard, soft, empty
zoneSpread: soft

# -- Labels that a node must have.
nodeSelector: {}

# -- Tolerations of the pods, as in a pod's spec.
tolerations: []

# -- More affinity rules, as in a pod's spec. A podAntiAffinity here needs an empty `antiAffinity`.
affinity: {}

# -- More topology spread constraints, as in a pod's spec, in addition to that of `zoneSpread`. Helm cannot upgrade a list
# that repeats a topologyKey, so set `zoneSpread: ""` beside your own for zones.
topologySpreadConstraints: []

# -- Priority class of the pods. Empty: the cluster's default.
priorityClassName: ""

# ---------------------------------------------------------------------------------------------------------------------
# Logging
# ---------------------------------------------------------------------------------------------------------------------

# -- Least severe level that is logged. Members log only to standard output.
# Accepts: ERROR, WARN, INFO, DEBUG
logLevel: INFO

# -- Format of the log. json has one object per line, for log collectors.
# Accepts: text, json
logFormat: text

# -- Whether members also log each change by a client, successful or refused, with its user and address. Each one is a
# line of JSON on standard output.
auditLog: false

# ---------------------------------------------------------------------------------------------------------------------
# Probes and termination
# ---------------------------------------------------------------------------------------------------------------------

# -- Seconds before the first liveness probe, for members that start on an overloaded node. Readiness probes start at once.
# Accepts: 0 to 86400
probeInitialDelaySeconds: 60

# -- Timeout of each probe in seconds.
# Accepts: 1 to 3600
probeTimeoutSeconds: 5

startupProbe:
  # -- Whether liveness and readiness probes wait for a startup probe. The liveness probe still waits for
  # `probeInitialDelaySeconds` too. A member can become ready up to a second later with it.
  enabled: false
  # -- Seconds between two startup probes.
  # Accepts: 1 to 3600
  periodSeconds: 1
  # -- Failed startup probes after which Kubernetes restarts the container: 600 s without an answer. A member that loads its
  # data answers the probe, however long that takes.
  # Accepts: 1 to 100000
  failureThreshold: 600

livenessProbe:
  # -- Seconds between two liveness probes.
  # Accepts: 1 to 3600
  periodSeconds: 10
  # -- Failed liveness probes after which Kubernetes restarts the container. A lost quorum does not fail this probe.
  # Accepts: 1 to 100000
  failureThreshold: 3

readinessProbe:
  # -- Seconds between two readiness probes.
  # Accepts: 1 to 3600
  periodSeconds: 1
  # -- Failed readiness probes after which the client Service no longer leads to the member.
  # Accepts: 1 to 100000
  failureThreshold: 2

# -- Seconds that a member has to stop before Kubernetes kills it. It needs up to 25 to disconnect its clients.
# A member that is scaled away uses the rest, except for 5, to wait until it is removed from the ensemble. If other members
# are down then, the ensemble may need its vote until they are back: more seconds give them more time.
# Accepts: 30 to 86400
terminationGracePeriodSeconds: 60

# ---------------------------------------------------------------------------------------------------------------------
# Image
# ---------------------------------------------------------------------------------------------------------------------

image:
  # -- Registry host, with a port or a path if needed. Empty: the container runtime's default. Images that are loaded on
  # the nodes need it empty.
  registry: ""
  # -- Repository in the registry.
  repository: arkeeper/zookeeper
  # -- Tag, of members of 0.6.0 or newer. Empty: the chart's appVersion.
  tag: ""
  # -- Digest, sha256: and 64 hexadecimal digits. If it is set, the tag is ignored.
  digest: ""

# -- When nodes pull the image. Always needs the registry at each pod start, so it does not work with images that are
# loaded on the nodes.
# Accepts: IfNotPresent, Always, Never
imagePullPolicy: IfNotPresent

# -- Secrets for pulling the image, in the namespace of the release, as in a pod's spec: - name: my-secret
imagePullSecrets: []

# ---------------------------------------------------------------------------------------------------------------------
# Pods
# ---------------------------------------------------------------------------------------------------------------------

# -- The label `app` of the pods and other objects. Choose arkeeper if a Service, budget, policy or
# anti-affinity of another owner selects app=zookeeper. A change restarts the members one at a time, and cannot be undone.
# The volume claims always have app=zookeeper.
# Accepts: zookeeper, arkeeper
appLabel: zookeeper

# -- Whether the chart refuses a new ensemble whose pods a Service or PodDisruptionBudget would mix with other pods. Helm
# then needs the permission to list the namespace's pods and StatefulSets and, if one is similar, its Services and budgets.
# A running ensemble is not checked. With false, Helm reads less for the checks of an upgrade, which then notice
# less (docs/checks.md).
checkSelectors: true

# -- Whether `helm upgrade` refuses to restart the members while only a bare quorum is ready, to remove voters that cannot
# give up their votes, and to start a parked ensemble with too few of its voters.
checkQuorum: true

# -- More labels for the pods, also that of `helm test`.
podLabels: {}

# -- More annotations for the pods, also that of `helm test`.
podAnnotations: {}

# -- Labels for all objects and pods. The chart's own labels and the more specific values win. The volume claims get them
# only when Helm creates the StatefulSet. They can be templates.
# commonLabels: {}

# -- Annotations for all objects and pods, in the same way.
# commonAnnotations: {}

# -- The pods' `runAsUser`, `runAsGroup` and `fsGroup`, each 1000 by default, and their `seccompProfile`. Members do not run
# as root, and on OpenShift the platform chooses the user and groups. `enabled: false` leaves all three out. Other fields
# have no effect, and the notes name them; set them in `merge.pod.spec.securityContext`.
# podSecurityContext: {}

# -- The member's `runAsUser`, `runAsGroup` and `seccompProfile`, which win over those of `podSecurityContext`. Set other
# fields in `merge.container.securityContext`.
# containerSecurityContext: {}

# -- With `enabled: true`, an init container gives the volumes to the members' user, because hostPath and NFS ignore
# `fsGroup`. It runs as root, which the Pod Security Standard "restricted" forbids.
# volumePermissions: {enabled: false}

# -- More environment variables, as in a pod's spec. Names that begin with ARKEEPER_ are reserved. Set JVM options in
# JDK_JAVA_OPTIONS.
extraEnv: []

# -- More volumes for the pods, as in a pod's spec.
extraVolumes: []

# -- Where these volumes are mounted in the member's container, as in a pod's spec.
extraVolumeMounts: []

# -- More lines for the pods' /etc/hosts: - ip: 10.0.0.1, hostnames: [a.example]
hostAliases: []

# ---------------------------------------------------------------------------------------------------------------------
# Services
# ---------------------------------------------------------------------------------------------------------------------

# -- IP family policy of all Services. Empty: Kubernetes' default,
# SingleStack. A cluster with only IPv6 needs no value.
# Accepts: SingleStack, PreferDualStack, RequireDualStack, empty
ipFamilyPolicy: ""

# -- IP families of all Services, such as [IPv6, IPv4]. Empty: the cluster's. Kubernetes cannot change the first one.
ipFamilies: []

service:
  # -- Type of the client Service.
  # Accepts: ClusterIP, NodePort, LoadBalancer
  type: ClusterIP
  # -- Node port, for the types NodePort and LoadBalancer. 0: Kubernetes chooses one.
  # Accepts: 0 to 65535
  nodePort: 0
  # -- Load balancer class, for the type LoadBalancer. Empty: the cluster's default. Kubernetes cannot change it.
  loadBalancerClass: ""
  # -- Networks from which the load balancer accepts connections, such as 10.0.0.0/8. Empty: all.
  loadBalancerSourceRanges: []
  # -- Local: only nodes with a member accept connections, and members see the clients' addresses, which `clientCnxns`
  # counts. Cluster: all nodes accept them. Empty: Kubernetes' default, Cluster.
  # Accepts: Local, Cluster, empty
  externalTrafficPolicy: ""
  # -- More labels for the client Service.
  labels: {}
  # -- More annotations for the client Service.
  annotations: {}

headlessService:
  # -- More labels for the headless Service.
  labels: {}
  # -- More annotations for the headless Service.
  annotations: {}

peersService:
  # -- Whether there is a Service through which starting members find each other's addresses. Without it, as for a quota
  # on Services, they wait until DNS caches have expired, often for 30 s.
  enabled: true

externalAccess:
  # -- Type of an additional Service for each voting member, for clients outside the cluster. The
  # Services are RELEASE-zookeeper-external-0 and so on. Empty: none.
  # Accepts: NodePort, LoadBalancer, empty
  type: ""
  # -- Node port for each member, by ordinal. Empty: Kubernetes chooses them.
  nodePorts: []
  # -- Load balancer class. Empty: the cluster's default. Kubernetes cannot change it.
  loadBalancerClass: ""
  # -- Networks from which the load balancers accept connections. Empty: all.
  loadBalancerSourceRanges: []
  # -- As for the client Service.
  # Accepts: Local, Cluster, empty
  externalTrafficPolicy: ""
  # -- More labels for these Services.
  labels: {}
  # -- More annotations for these Services.
  annotations: {}
  # -- More annotations for each member's Service, by ordinal, such as a host name for external-dns.
  memberAnnotations: []

# ---------------------------------------------------------------------------------------------------------------------
# Permissions
# ---------------------------------------------------------------------------------------------------------------------

serviceAccount:
  # -- Whether the chart creates a service account for the pods.
  create: true
  # -- Name of the service account, created or existing. Empty: RELEASE-zookeeper, or the namespace's default if `create` is
  # false.
  name: ""
  # -- Annotations of the service account.
  annotations: {}

rbac:
  # -- Whether members may read the release's StatefulSets, to know how many members are wanted, and the Service of
  # `peersService`, may look for the claims of another chart, and may read and patch the ConfigMap RELEASE-zookeeper-record.
  # Only then is a token mounted. Without it, members read the number from their settings, up to a minute late, do not notice
  # kubectl scale or such claims, and keep no record that reveals a volume from an older snapshot.
  create: true
  # -- Whether members may also create Events in their namespace. They then report there, as in their logs, each member that
  # gets or gives up a vote, each repair, and the expiry of their certificate. A change restarts the members one at a time.
  events: false
  # -- Whether the leader takes a member that most voters cannot reach, as on a dead node, out of the client Service within
  # seconds. Members may then patch the status of the release's pods, and the installing user needs that permission too; the
  # role admin lacks it. A change restarts the members one at a time.
  markUnreachable: false

networkPolicy:
  # -- Whether a NetworkPolicy limits connections to the members: other members can connect to all ports but `controlPort`,
  # and the peers in `clients` and `metrics` to the ports for them.
  enabled: false
  # -- Peers that can connect to the client ports, as in a NetworkPolicy. Empty: all, from every namespace and from outside
  # the cluster; `tls` and `auth` then decide which clients are accepted.
  clients: []
  # -- Peers that can connect to `httpPort` besides members and the kubelet, such as Prometheus. Empty: all.
  metrics: []
  # -- Whether to limit the members' own connections, too. Allowed are other members, and at any address ports 53 and 5353
  # for DNS, with `rbac.create` ports 443 and 6443 for the API server, the port of `backup.s3.endpoint`, and all TCP ports
  # while `arkeeper adopt` runs.
  egress: false
  # -- More ingress rules, as in a NetworkPolicy, such as for a service mesh (docs/platforms.md).
  extraIngress: []
  # -- More egress rules, as in a NetworkPolicy. They count only with `egress`.
  extraEgress: []

# ---------------------------------------------------------------------------------------------------------------------
# Monitoring
# ---------------------------------------------------------------------------------------------------------------------

podMonitor:
  # -- Whether to create a PodMonitor, so that Prometheus scrapes each member's /metrics. It needs the CRDs of the
  # Prometheus operator.
  enabled: false
  # -- Scrape interval, such as 15s. Empty: Prometheus' default.
  interval: ""
  # -- Scrape timeout. Empty: Prometheus' default.
  scrapeTimeout: ""
  # -- More labels, by which a Prometheus can select its monitors. kube-prometheus-stack needs `release` with its release name.
  labels: {}

serviceMonitor:
  # -- Whether to create a ServiceMonitor for the headless Service instead, for a Prometheus that selects only
  # ServiceMonitors. Do not enable both.
  enabled: false
  # -- Scrape interval, such as 15s. Empty: Prometheus' default.
  interval: ""
  # -- Scrape timeout. Empty: Prometheus' default.
  scrapeTimeout: ""
  # -- More labels, by which a Prometheus can select its monitors. kube-prometheus-stack needs `release` with its release name.
  labels: {}

prometheusRule:
  # -- Whether to create a PrometheusRule with the alerts of docs/runbooks.md, for this ensemble alone. It needs the CRDs of
  # the Prometheus operator, and a monitor.
  enabled: false
  # -- More labels, by which a Prometheus can select its rules. kube-prometheus-stack needs `release` with its release name.
  labels: {}
  # -- More labels for each alert, by which Alertmanager can route it.
  alertLabels: {}
  # -- Names of alerts to leave out.
  disabled: []
  # -- How long the condition of an alert must last, by the alert's name, such as ZooKeeperMemberIsDown: 15m.
  for: {}
  # -- The label `severity` of an alert, by the alert's name.
  severity: {}
  thresholds:
    # -- ZooKeeperVolumeAlmostFull: least free share of a volume, in percent.
    # Accepts: 1 to 99
    volumeFreePercent: 10
    # -- ZooKeeperHeapAlmostFull: most heap in use after garbage collection, in percent.
    # Accepts: 1 to 99
    heapPercent: 80
    # -- ZooKeeperMemberRestarts: most restarts of a member in an hour.
    # Accepts: 0 or more
    restarts: 3
    # -- ZooKeeperElectsRepeatedly: most elections in 30 minutes.
    # Accepts: 0 or more
    elections: 4
    # -- ZooKeeperMemberLags: most transactions behind the leader.
    # Accepts: 0 or more
    lagTransactions: 1000
    # -- ZooKeeperDiskIsSlow: longest mean time of an fsync, in milliseconds.
    # Accepts: 1 or more
    fsyncMs: 50
    # -- ZooKeeperZnodesGrow: most additional znodes in an hour.
    # Accepts: 1 or more
    znodesPerHour: 100000
    # -- ZooKeeperDataGrow: most additional data in an hour, in MiB.
    # Accepts: 1 or more
    dataMiBPerHour: 100
    # -- ZooKeeperWatchesGrow: most additional watches in an hour.
    # Accepts: 1 or more
    watchesPerHour: 100000
    # -- ZooKeeperBackupIsBehind: longest wait of a transaction to be archived, in seconds.
    # Accepts: 1 or more
    backupLagSeconds: 60
    # -- ZooKeeperCertificateExpires and ZooKeeperClientCertificateExpires: fewest days that a certificate has left.
    # Short and long lifetimes adjust it (docs/monitoring.md#certificates).
    # Accepts: 1 or more
    certificateDays: 14
  # -- Where you publish docs/runbooks.md. Each alert then links to its section in the annotation `runbook_url`.
  runbookUrl: ""
  # -- Rules of your own, as in a group of Prometheus' rules.
  extraRules: []

dashboard:
  # -- Whether to create a ConfigMap with a Grafana dashboard for this ensemble. It has the label grafana_dashboard: "1",
  # by which Grafana's sidecar finds it.
  enabled: false
  # -- More labels, or another value for grafana_dashboard.
  labels: {}
  # -- Annotations, such as the one from which the sidecar takes the folder.
  annotations: {}

test:
  # -- Whether there is a pod for `helm test`, which writes and reads through the client Service. Only `helm test` runs it.
  # If you apply rendered manifests, set this to false or render with --skip-tests: otherwise the pod runs at once.
  enabled: true
  # -- Timeout of the test in seconds.
  # Accepts: 1 to 3600
  timeoutSeconds: 60
  # -- User of `auth.users` or application as which the test logs in. Empty: the first user by name that is no application.
  # If all users are applications, or `auth.required` leaves no other way, it is the first application, and the test writes
  # below its path. With `auth.rootAcl` a user must have the right to create paths. With `auth.required` and only Kerberos
  # there is no such pod.
  user: ""
  resources:
    requests:
      # -- CPU request of the test.
      cpu: 50m
      # -- Memory request of the test.
      memory: 128Mi
    # -- Limits for `cpu` and `memory`; none by default, but a quota may require them.
    limits: {}

# ---------------------------------------------------------------------------------------------------------------------
# Names
# ---------------------------------------------------------------------------------------------------------------------

# -- DNS domain of the cluster. Members connect to each other by full names that end in it. It cannot change once the
# ensemble has formed.
clusterDomain: cluster.local

# -- Replaces "zookeeper" in the objects' names, RELEASE-zookeeper, and in the label app.kubernetes.io/name. An upgrade that
# changes the objects' names is refused, because it would replace the ensemble with an empty one.
nameOverride: ""

# -- Replaces the whole name of the objects. At most 52 characters, a DNS label. An upgrade cannot change it either.
fullnameOverride: ""

# -- Values that a parent chart sets for all its charts. imageRegistry and storageClass replace the values of this chart,
# defaultStorageClass counts only if storageClass is empty, and imagePullSecrets are added. arkeeper.image has the keys of
# `image`, for this chart only, whatever name or alias the parent chart gives it. Rancher's
# cattle.systemDefaultRegistry counts only if no other value names a registry.
# global: {}

# ---------------------------------------------------------------------------------------------------------------------
# Everything else
# ---------------------------------------------------------------------------------------------------------------------

# -- Further objects of the release, each as a mapping or as YAML in a text. They get `commonLabels` and
# `commonAnnotations`, and are rendered as templates: {{ include "zookeeper.fullname" . }} is the ensemble's name, and
# {{ "{{" }} stands for two braces.
# extraObjects: []

# Fields for the finished objects, for everything that has no value above. Mappings are merged, lists and other fields are
# replaced, and null removes a field. The chart does not check the result.
merge:
  # -- For the voters' StatefulSet.
  statefulSet: {}
  # -- For the observers' StatefulSet.
  observerStatefulSet: {}
  # -- For the pod template of both.
  pod: {}
  # -- For the member's container.
  container: {}
  # -- For the ConfigMap. A change here does not restart the pods; a change of `extraConfig` does.
  configMap: {}
  # -- For the client Service.
  clientService: {}
  # -- For the headless Service.
  headlessService: {}
  # -- For the Service through which members find each other.
  peersService: {}
  # -- For the Service of each member, see `externalAccess`.
  externalService: {}
  # -- For the voters' PodDisruptionBudget.
  podDisruptionBudget: {}
  # -- For the observers' PodDisruptionBudget.
  observerPodDisruptionBudget: {}
  # -- For the ServiceAccount.
  serviceAccount: {}
  # -- For the Role.
  role: {}
  # -- For the RoleBinding.
  roleBinding: {}
  # -- For the NetworkPolicy.
  networkPolicy: {}
  # -- For the PodMonitor.
  podMonitor: {}
  # -- For the ServiceMonitor.
  serviceMonitor: {}
  # -- For the PrometheusRule.
  prometheusRule: {}
  # -- For the ConfigMap of the dashboard.
  dashboard: {}
  # -- For the Certificate, see `tls.certManager`.
  certificate: {}
  # -- For the pod of `helm test`.
  test: {}
