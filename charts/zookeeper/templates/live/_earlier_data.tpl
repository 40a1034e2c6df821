{{/*
A first start without the data of the ensemble that this one replaces. zookeeper.problems.fixedSet refuses a StatefulSet
of the same name. Helm must be allowed to list claims and StatefulSets for this, so they are read only with values of
another chart, or when the upgrade of a parent chart adds the ensemble.
*/}}
{{- define "zookeeper.problems.earlierData" -}}
{{- if and .derived.mayReplace (not .Values.startEmpty) -}}
{{- $name := include "arkeeper.fullname" . -}}
{{- $found := include "zookeeper.inCluster" (list . "apps/v1" "StatefulSet" $name) | fromJson -}}
{{- if or (not $found) $found.metadata.deletionTimestamp -}}
{{- if or .translation.isForeign (include "zookeeper.isUpgrade" .) -}}
{{- range $old := print (include "zookeeper.earlierSets" .) (include "zookeeper.earlierClaims" .) | splitList " " | compact | uniq }}
{{ $name }} would start without the data of {{ $old }}, a ZooKeeper of another chart; {{ include "zookeeper.adoptAdvice" (list $ $old) }}, or set startEmpty to true
{{- end -}}
{{- end -}}
{{- if not .Chart.IsRoot -}}
{{- include "zookeeper.problems.adoptedClaims" . -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
The release's running StatefulSets of another ZooKeeper chart, each followed by a space.
*/}}
{{- define "zookeeper.earlierSets" -}}
{{- range $set := (include "zookeeper.inCluster" (list . "apps/v1" "StatefulSet" "") | fromJson).items -}}
{{- $ofRelease := eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $set) $.Release.Name -}}
{{- if and $ofRelease $set.spec.replicas (not (dig "spec" "template" "metadata" "annotations" "arkeeper.io/config-checksum" "" $set)) -}}
{{- range $set.spec.template.spec.containers -}}
{{- if eq .name "zookeeper" }}{{ $set.metadata.name }} {{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
The StatefulSets of other charts that have left claims data-SET-ORDINAL, with this ensemble's name or the release's
labels, separated by spaces. Empty if the members have claims of their own. The member's class EarlierClaims has the same rules.
*/}}
{{- define "zookeeper.earlierClaims" -}}
{{- $name := include "arkeeper.fullname" . -}}
{{- $sets := list -}}
{{- $hasOwn := false -}}
{{- range (include "zookeeper.inCluster" (list . "v1" "PersistentVolumeClaim" "") | fromJson).items -}}
{{- $stem := regexReplaceAll "-[0-9]+$" .metadata.name "" -}}
{{- $labels := default dict .metadata.labels -}}
{{- $ofRelease := has $.Release.Name (values (pick $labels "app.kubernetes.io/instance" "release")) -}}
{{- $ofZooKeeper := has "zookeeper" (values (pick $labels "app.kubernetes.io/component" "app")) -}}
{{- if eq $stem (print "datadir-" $name) -}}
{{- $hasOwn = not $.Values.ephemeral -}}
{{- else if or (eq $stem (print "data-" $name)) (and $ofRelease $ofZooKeeper (hasPrefix "data-" $stem) (not (hasPrefix "data-log-" $stem))) -}}
{{- $sets = append $sets (trimPrefix "data-" $stem) -}}
{{- end -}}
{{- end -}}
{{- if not $hasOwn }}{{ join " " $sets }}{{ end -}}
{{- end -}}

{{/*
Values that do not fit the claims that `arkeeper adopt --dependency` has prepared. The command records its plan in a ConfigMap.
*/}}
{{- define "zookeeper.problems.adoptedClaims" -}}
{{- $record := print .Release.Name "-adoption" -}}
{{- $adoption := include "zookeeper.inCluster" (list . "v1" "ConfigMap" $record) | fromJson | dig "data" "adoption.json" "{}" | fromJson -}}
{{- if and $adoption (ne $adoption.step "MOVED") }}
the adoption of {{ $adoption.old }} is not finished; run the same 'arkeeper adopt' command again
{{- else if $adoption.newSet -}}
{{- $wanted := include "zookeeper.claimsInWords" (include "zookeeper.statefulSet" . | fromYaml) -}}
{{- $prepared := include "zookeeper.claimsInWords" $adoption.newSet -}}
{{- if ne $wanted $prepared }}
the members would use {{ $wanted }}, but 'arkeeper adopt' has prepared {{ $prepared }}; set fullnameOverride, replicaCount, persistence.enabled and txnLog.storage to match, or delete the ConfigMap {{ $record }} if that adoption is over
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
The claims of a StatefulSet: 3 claims datadir-shop-zookeeper-N and 3 claims txnlog-shop-zookeeper-N
*/}}
{{- define "zookeeper.claimsInWords" -}}
{{- range $i, $claim := .spec.volumeClaimTemplates -}}
{{ if $i }} and {{ end }}{{ $.spec.replicas }} {{ plural "claim" "claims" (int $.spec.replicas) }} {{ $claim.metadata.name }}-{{ $.metadata.name }}-N
{{- else -}}
no claims
{{- end -}}
{{- end -}}

{{/*
How to move the data of another chart's StatefulSet.
Usage: {{ include "zookeeper.adoptAdvice" (list . "shop-zookeeper") }}
*/}}
{{- define "zookeeper.adoptAdvice" -}}
{{- $release := (first .).Release -}}
{{- if (first .).Chart.IsRoot -}}
move its data to a new release with 'arkeeper adopt {{ last . }} NAME -n {{ $release.Namespace }}' (docs/migrate.md)
{{- else -}}
{{- $name := include "arkeeper.fullname" (first .) -}}
first move its data with 'arkeeper adopt {{ last . }} {{ $release.Name }} -n {{ $release.Namespace }} --volumes --dependency -f arkeeper-values.yaml{{ if ne $name (last .) }} --set fullnameOverride={{ $name }}{{ end }}' (docs/migrate.md#a-dependency-of-another-chart)
{{- end -}}
{{- end -}}
