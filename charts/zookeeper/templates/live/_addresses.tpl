{{/*
Another name for an ensemble of the release. Helm would delete the running StatefulSet and start an empty ensemble. This
lists StatefulSets only where zookeeper.problems.selectors does, too; otherwise it tries the names that need no value.
*/}}
{{- define "zookeeper.problems.renamed" -}}
{{- $name := include "arkeeper.fullname" . -}}
{{- if and (include "zookeeper.isUpgrade" .) (not (include "zookeeper.inCluster" (list . "apps/v1" "StatefulSet" $name) | fromJson)) -}}
{{- $sets := list -}}
{{- if and .Values.checkSelectors (not (include "zookeeper.inCluster" (list . "v1" "Service" $name) | fromJson)) -}}
{{- $sets = (include "zookeeper: if you may not list this kind, set checkSelectors to false" (list . "apps/v1" "StatefulSet") | fromJson).items -}}
{{- else -}}
{{- range list dict (pick .Values "nameOverride") -}}
{{- $usual := include "arkeeper.fullname" (set (omit $ "Values") "Values" .) -}}
{{- $sets = append $sets (include "zookeeper.inCluster" (list $ "apps/v1" "StatefulSet" $usual) | fromJson) -}}
{{- end -}}
{{- end -}}
{{- $kept := list -}}
{{- range get $.Release "arkeeperEnsembles" | default dict -}}
{{- $kept = concat $kept . -}}
{{- end -}}
{{- range compact (default list $sets) | uniq -}}
{{- $ofRelease := eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name -}}
{{- $pod := default dict .spec.template.metadata -}}
{{- $isVoters := and (dig "annotations" "arkeeper.io/config-checksum" "" $pod) (eq (dig "labels" "app.kubernetes.io/component" "" $pod) "server") -}}
{{- if and $ofRelease $isVoters (not .metadata.deletionTimestamp) (not (has .metadata.name $kept)) }}
the ensemble would be called {{ $name }} instead of {{ .metadata.name }}: a new name means a new, empty ensemble, and Helm would delete the running one; keep nameOverride and fullnameOverride as they are, or install a second release
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Other addresses for an ensemble that has formed. The members' volumes have the addresses that it formed with, and members
keep using these. FixedAddresses of the command arkeeper has the same rule. It asks the members themselves, and adds
files/quorum-checked to its copy of the chart.
*/}}
{{- define "zookeeper.problems.addresses" -}}
{{- if and (include "zookeeper.isUpgrade" .) (not (.Files.Get "files/quorum-checked")) -}}
{{- $found := include "zookeeper.inCluster" (list . "v1" "ConfigMap" (include "arkeeper.fullname" .)) | fromJson | dig "data" dict -}}
{{- $properties := get $found "member.properties" -}}
{{- $changes := dict -}}
{{- range $key := list "clusterDomain" "leaderElectionPort" "serverPort" -}}
{{- $line := printf "(?m)^%s=.*$" $key -}}
{{- $old := regexFind $line $properties | trimPrefix (print $key "=") -}}
{{- $new := include "zookeeper.scalar" (get $.Values $key) -}}
{{- if and $old (ne $old $new) -}}
{{- $_ := set $changes $key (list $old $new) -}}
{{- $properties = regexReplaceAllLiteral $line $properties (printf "%s=%s" $key $new) -}}
{{- end -}}
{{- end -}}
{{- $checksums := list (include "zookeeper.configChecksum" .) (print $properties (get $found "krb5.conf") | sha256sum) -}}
{{- if and $changes (not (include "zookeeper.hasNeverFormed" .)) (not (include "zookeeper.returnsToAddresses" (list . $changes $checksums))) -}}
{{- range $key, $change := $changes }}
{{ $key }} is {{ first $change }} and would become {{ last $change }}, but members keep using the {{ ternary "names" "port" (eq $key "clusterDomain") }} that the ensemble was formed with; keep it, or install a second release and move the data over. If the ensemble never formed, or formed with {{ last $change }}, see docs/reference.md#ports-and-names
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Whether the upgrade undoes a change of the addresses that a GitOps tool has made. A member with a wrong
clusterDomain is never ready, so the last pod template that was rolled out completely has the checksum of the right one.
Members do stay ready with other ports in their settings, so the ports of each template that Kubernetes remembers count.
With checkSelectors=false, Helm may lack the permission to list these, and it is enough that a rollout is unfinished.
Usage: {{ include "zookeeper.returnsToAddresses" (list . CHANGES CHECKSUMS_OF_THE_WANTED_SETTINGS) }}
*/}}
{{- define "zookeeper.returnsToAddresses" -}}
{{- $root := first . -}}
{{- $changesDomain := (index . 1).clusterDomain -}}
{{- $set := include "zookeeper.runningSet" $root | fromJson -}}
{{- $current := dig "status" "currentRevision" "" $set -}}
{{- $isUnfinished := ne $current (dig "status" "updateRevision" "" $set) -}}
{{- if has (dig "spec" "template" "metadata" "annotations" "arkeeper.io/config-checksum" "" $set) (last .) -}}
true
{{- else if and $isUnfinished (not $root.Values.checkSelectors) -}}
true
{{- else if and (gt (dig "metadata" "generation" 0 $set | int64) 1) (or $isUnfinished (not $changesDomain)) -}}
{{- range (include "zookeeper: serverPort, leaderElectionPort and clusterDomain cannot change, except back; if you may not list controllerrevisions, use helm rollback or see docs/reference.md" $root | fromJson).items -}}
{{- if eq (regexReplaceAll "-[a-z0-9]+$" .metadata.name "") $set.metadata.name -}}
{{- $pod := .data.spec.template -}}
{{- $ports := dict -}}
{{- range (include "zookeeper.memberOf" $pod | fromJson).ports -}}
{{- $_ := set $ports (toString .name) .containerPort -}}
{{- end -}}
{{- $hasPorts := and (eq (get $ports "server" | int64) (int64 $root.Values.serverPort)) (eq (get $ports "leader-election" | int64) (int64 $root.Values.leaderElectionPort)) -}}
{{- $hasDomain := or (not $changesDomain) (and (eq .metadata.name $current) (has (dig "metadata" "annotations" "arkeeper.io/config-checksum" "" $pod) (last $))) -}}
{{- if and $hasPorts $hasDomain }}true{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Helm prints this name with the API server's refusal.
*/}}
{{- define "zookeeper: serverPort, leaderElectionPort and clusterDomain cannot change, except back; if you may not list controllerrevisions, use helm rollback or see docs/reference.md" -}}
{{- include "zookeeper.inCluster" (list . "apps/v1" "ControllerRevision" "") -}}
{{- end -}}
