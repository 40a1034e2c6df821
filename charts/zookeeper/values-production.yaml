# Values for a new ensemble in production. They install as they are, and need no Secret:
#
#   arkeeper install -n zk --create-namespace -f arkeeper-values.yaml -f values-production.yaml
#
# Copy this file, and fill in the examples: remove the # at the start of their lines. values.yaml explains each value,
# and has those for the size: servers, heap, resources and storage.
#
# On a running release, these values cut off every client that has no TLS and no certificate. Move the clients first, as
# docs/security.md describes.

tls:
  # Encrypts the connections of clients and members. A client needs a certificate, and connects to port 2281.
  #
  # TLS is also the members' authentication: their ports accept only a certificate with a member's name. auth.quorum is
  # for ensembles without TLS. It can be combined with TLS, and adds something only if your CA also issues certificates
  # with the members' names to others.
  enabled: true
  # The chart makes the certificates, here for five years instead of one. An upgrade renews them after two thirds of
  # that time, and each application then needs its Secret again and a restart (docs/security.md). So five years mean
  # fewer chances to miss a renewal. In exchange, a stolen key works for as long, because a certificate cannot be
  # revoked: you would have to replace the CA.
  selfSignedDays: 1825
  # With GitOps, each rendering would make a new CA, so use cert-manager or tls.existingSecret there.
  #certManager:
  #  issuerRef: {name: internal-ca, kind: ClusterIssuer}

auth:
  # Ends the session of a client that has neither a certificate nor a login. That includes kubectl port-forward to the
  # plaintext port on the pod's loopback.
  #
  # The chart's certificate for clients satisfies this without a password, and all applications get the same one. A
  # client with that certificate and no login cannot use the path of any application, but it can use all other paths.
  # So give each application an entry in `applications`, and keep no data outside their paths. To demand a password from
  # each client, set tls.clientAuth to none once the first application has its password.
  required: true
  # The control port requires a token that only kubectl exec can read, so kubectl port-forward alone is not the
  # superuser.
  controlToken: true

# Each application gets a login and a path that no other client can use. Adding one restarts no member. This command
# then creates its password, and prints the Secret with which it connects:
#
#   arkeeper application secret solr -n zk | kubectl -n search apply -f -
#
#applications:
#  solr: {path: /solr, quota: {znodes: 200000, bytes: 256Mi}}

networkPolicy:
  # Only members reach the ports between members. The cluster's network plugin must enforce policies.
  enabled: true
  # The peers that reach the client port. Without this list all do, and TLS decides.
  #clients:
  #  - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: search}}
  # The peers that reach /metrics, which needs no credentials and names logins and top-level znodes. Without this list
  # all do.
  #metrics:
  #  - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
  # Limits the members' own connections. An API server on a port other than 443 or 6443 needs a rule in extraEgress.
  #egress: true

# Members log each change by a client, with its user and address, as a line of JSON on standard output.
auditLog: true

rbac:
  # Members report an expiring certificate and their repairs as Events, which you see also where no Prometheus runs.
  events: true
  # The leader takes a member on a dead node out of the client Service within seconds. The user who installs needs the
  # permission to patch pods/status, which the role admin lacks.
  markUnreachable: true

# There is no backup until it has a target. docs/backup.md shows how to create the two Secrets, and what to keep
# outside the cluster: these two, the CA and the applications' passwords.
#backup:
#  target: s3://backups/zookeeper/myzk
#  s3:
#    endpoint: https://s3.example.com
#    existingSecret: zk-s3
#  encryption:
#    existingSecret: zk-backup-key
