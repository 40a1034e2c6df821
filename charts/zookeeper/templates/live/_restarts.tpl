{{/*
A rolling restart that would cost the quorum. Kubernetes begins with the last pod, whichever other pods are down,
unless it has the feature MaxUnavailableStatefulSet. A chart cannot see that feature, so the check does not count on it.

Repairs stay possible. Nothing is refused below a quorum, during a rollout, with the strategy OnDelete, or if the last pod
is the one that is down, because the rollout then waits for it. `arkeeper upgrade` asks the members themselves, and adds
files/quorum-checked to its copy of the chart. A rollout that this command holds does not count as running, because
this upgrade would start it.
*/}}
{{- define "zookeeper.problems.bareQuorum" -}}
{{- $found := include "zookeeper.runningSet" . | fromJson -}}
{{- $status := default dict $found.status -}}
{{- $replicas := dig "spec" "replicas" 0 $found | int64 -}}
{{- $ready := int64 $status.readyReplicas -}}
{{- $isBare := and (lt $ready $replicas) (eq $ready (add1 (div $replicas 2))) -}}
{{- $hold := include "zookeeper.rolloutHold" $found -}}
{{- if and $isBare (or $hold (not (include "zookeeper.isRollingOut" $found))) .Values.checkQuorum (not (.Files.Get "files/quorum-checked")) -}}
{{- $name := $found.metadata.name -}}
{{- $wanted := (include "zookeeper.finishedSet" . | fromYaml).spec -}}
{{- $changes := include "zookeeper.templateChanges" (list "" "" $wanted.template $found.spec.template) | splitList "\n" | compact -}}
{{- if and (include "zookeeper.replacesPods" (list $wanted $found.spec)) (or $changes $hold) -}}
{{- $lastIsReady := true -}}
{{- /* With checkSelectors=false, Helm may lack the permission to read pods. */ -}}
{{- if and .Values.checkSelectors (ge (int64 $wanted.replicas) $replicas) -}}
{{- $lastIsReady = false -}}
{{- range include "zookeeper.inCluster" (list . "v1" "Pod" (printf "%s-%d" $name (sub $replicas 1))) | fromJson | dig "status" "conditions" list -}}
{{- $lastIsReady = or $lastIsReady (and (eq .type "Ready") (eq .status "True")) -}}
{{- end -}}
{{- end -}}
{{- if and $lastIsReady $hold }}
StatefulSet {{ $name }} has {{ $ready }} of {{ $replicas }} pods ready, and this upgrade restarts the pods that an unfinished upgrade has left, which would cost the quorum; wait until all are ready, or run 'arkeeper upgrade {{ .Release.Name }} -n {{ .Release.Namespace }}'. To accept the outage, set checkQuorum to false
{{- else if $lastIsReady }}
StatefulSet {{ $name }} has {{ $ready }} of {{ $replicas }} pods ready, and this upgrade restarts them because {{ first $changes | trimPrefix "." }} changes, which would cost the quorum; wait until all are ready. If this upgrade is the repair, add --set merge.statefulSet.spec.updateStrategy.type=OnDelete, delete the pods that are not ready, and set that value to RollingUpdate once they are. To accept the outage, set checkQuorum to false
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Whether Kubernetes replaces running pods of an earlier revision under the wanted strategy. A partition from kubectl does not
count, because Helm removes it if the last revision's values had one too.
Usage: {{ include "zookeeper.replacesPods" (list WANTED_SPEC FOUND_SPEC) }}
*/}}
{{- define "zookeeper.replacesPods" -}}
{{- $strategy := default dict (first .).updateStrategy -}}
{{- $kept := min (int64 (first .).replicas) (int64 (last .).replicas) -}}
{{- if and (ne (toString $strategy.type) "OnDelete") (lt (dig "rollingUpdate" "partition" 0 $strategy | int64) $kept) -}}
true
{{- end -}}
{{- end -}}

{{/*
Why `arkeeper upgrade` replaces a StatefulSet's pods itself; empty if it does not, or if no pod is left to replace.
*/}}
{{- define "zookeeper.rolloutHold" -}}
{{- $isOnDelete := eq (dig "spec" "updateStrategy" "type" "" .) "OnDelete" -}}
{{- if and $isOnDelete (lt (dig "status" "updatedReplicas" 0 . | int64) (dig "spec" "replicas" 0 . | int64)) -}}
{{- get (default dict .metadata.annotations) "arkeeper.io/rollout-hold" -}}
{{- end -}}
{{- end -}}

{{/*
Whether a StatefulSet has pods left to replace. Its two revisions also differ afterwards, until all pods are ready.
*/}}
{{- define "zookeeper.isRollingOut" -}}
{{- $status := default dict .status -}}
{{- if and (ne (toString $status.currentRevision) (toString $status.updateRevision)) (lt (int64 $status.updatedReplicas) (int64 .spec.replicas)) -}}
true
{{- end -}}
{{- end -}}

{{/*
Another user for members that serve. Their files belong to the present one, and the kubelet changes permissions only for
another fsGroup. The way back after a failed start is not refused, because the pods are not ready or a rollout is in progress.
*/}}
{{- define "zookeeper.problems.otherUser" -}}
{{- $found := include "zookeeper.runningSet" . | fromJson -}}
{{- if and (dig "status" "readyReplicas" 0 $found) (not .Values.ephemeral) (not (include "zookeeper.isRollingOut" $found)) -}}
{{- $wanted := include "zookeeper.finishedSet" . | fromYaml -}}
{{- $ids := list -}}
{{- range $pod := list $found.spec.template $wanted.spec.template -}}
{{- $member := include "zookeeper.memberOf" $pod | fromJson -}}
{{- $ids = append $ids (merge (deepCopy (default dict $member.securityContext)) (default dict $pod.spec.securityContext)) -}}
{{- end -}}
{{- $old := int64 (first $ids).runAsUser -}}
{{- $new := int64 (last $ids).runAsUser -}}
{{- if and $old $new (ne $old $new) (eq (int64 (first $ids).fsGroup) (int64 (last $ids).fsGroup)) (not $wanted.spec.template.spec.initContainers) }}
the members would run as user {{ $new }}, which cannot write the files of user {{ $old }} on their volumes; keep the user, or set volumePermissions.enabled=true, or set another podSecurityContext.fsGroup if the volumes are not hostPath or NFS
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
The paths at which a pod template differs from the one in the cluster, one per line. The API server adds defaults, drops
empty fields and writes quantities in its own form, and `kubectl rollout restart` adds an annotation.
Usage: {{ include "zookeeper.templateChanges" (list PATH KEY WANTED FOUND) }}
*/}}
{{- define "zookeeper.templateChanges" -}}
{{- $path := first . -}}
{{- $key := index . 1 -}}
{{- $wanted := index . 2 -}}
{{- $found := index . 3 -}}
{{- $kinds := list (kindOf $wanted) (kindOf $found) -}}
{{- if not (or $wanted $found) -}}
{{- else if has "map" $kinds -}}
{{- $wanted = ternary $wanted dict (kindIs "map" $wanted) -}}
{{- $found = ternary $found dict (kindIs "map" $found) -}}
{{- range $field := keys $wanted $found | uniq | sortAlpha -}}
{{- include "zookeeper.templateChanges" (list (print $path "." $field) $field (get $wanted $field) (get $found $field)) -}}
{{- end -}}
{{- else if and (eq (first $kinds) "slice") (eq (last $kinds) "slice") (eq (len $wanted) (len $found)) -}}
{{- range $i, $item := $wanted -}}
{{- include "zookeeper.templateChanges" (list (printf "%s[%d]" $path $i) "" $item (index $found $i)) -}}
{{- end -}}
{{- else if not $wanted -}}
{{- $defaults := dict "apiVersion" "v1" "defaultMode" 420 "divisor" "0" "dnsPolicy" "ClusterFirst" "expirationSeconds" 3600
      "failureThreshold" 3 "path" "/" "periodSeconds" 10 "protocol" "TCP" "restartPolicy" "Always" "schedulerName" "default-scheduler"
      "scheme" "HTTP" "successThreshold" 1 "terminationMessagePath" "/dev/termination-log" "terminationMessagePolicy" "File" "timeoutSeconds" 1
      "volumeMode" "Filesystem" -}}
{{- $isAdded := has $key (list "hostPort" "imagePullPolicy" "serviceAccount" "kubectl.kubernetes.io/restartedAt") -}}
{{- if not (or $isAdded (eq (toString $found) (toString (get $defaults $key)))) }}
{{ $path }}
{{- end -}}
{{- else if and $found (regexMatch "[.]resources[.](requests|limits)[.]|[.]sizeLimit$" $path) -}}
{{- if include "zookeeper.sizeChange" (list $wanted $found) }}
{{ $path }}
{{- end -}}
{{- else if ne (toJson $wanted) (toJson $found) }}
{{ $path }}
{{- end -}}
{{- end -}}
