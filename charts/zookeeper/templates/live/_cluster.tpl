{{/*
Whether Helm renders for a cluster that it can query. Without a cluster, the API versions have no kinds.
*/}}
{{- define "zookeeper.hasCluster" -}}
{{- if .Capabilities.APIVersions.Has "apps/v1/StatefulSet" -}}
true
{{- end -}}
{{- end -}}

{{/*
Only for checks, and for the heap of a release whose StatefulSet is missing: nothing else in an object may depend on it.
*/}}
{{- define "zookeeper.isUpgrade" -}}
{{- if .Release.IsUpgrade -}}
true
{{- end -}}
{{- end -}}

{{- define "zookeeper.kubernetesVersion" -}}
{{- .Capabilities.KubeVersion.Version -}}
{{- end -}}

{{/*
Before 1.27 Kubernetes keeps all claims, and refuses or drops a StatefulSet's persistentVolumeClaimRetentionPolicy.
*/}}
{{- define "zookeeper.hasClaimRetention" -}}
{{- if semverCompare ">=1.27.0-0" .Capabilities.KubeVersion.Version -}}
true
{{- end -}}
{{- end -}}

{{- define "zookeeper.isOpenShift" -}}
{{- if or (.Capabilities.APIVersions.Has "security.openshift.io/v1") (include "zookeeper.clusterFacts" . | fromJson).openShift -}}
true
{{- end -}}
{{- end -}}

{{/*
An object in the cluster, as JSON; {} if it does not exist or there is no cluster. An empty name lists all, as `items`.
Helm itself reads the objects that the chart renders; for any other, users need additional rights.
Usage: {{ include "zookeeper.inCluster" (list . "v1" "Secret" "myzk-zookeeper-tls") | fromJson }}
*/}}
{{- define "zookeeper.inCluster" -}}
{{- if include "zookeeper.hasCluster" (first .) -}}
{{- lookup (index . 1) (index . 2) (first .).Release.Namespace (index . 3) | toJson -}}
{{- else -}}
{}
{{- end -}}
{{- end -}}

{{/*
What the command arkeeper has read from the cluster, as JSON: {openShift: BOOLEAN, statefulSets: {NAME: OBJECT}}. It plans
with a rendering that cannot query the cluster, and that must have the objects that Helm then applies.
*/}}
{{- define "zookeeper.clusterFacts" -}}
{{- $facts := dict -}}
{{- if and (kindIs "map" .Values.global) (kindIs "map" .Values.global.arkeeper) -}}
{{- $facts = default dict .Values.global.arkeeper.cluster -}}
{{- end -}}
{{- toJson $facts -}}
{{- end -}}

{{/*
Whether the rendering sees the cluster's objects. Argo CD passes a cluster's API versions, but its lookups find nothing,
not even an empty list.
*/}}
{{- define "zookeeper.seesCluster" -}}
{{- if or (include "zookeeper.clusterFacts" . | fromJson) (include "zookeeper.inCluster" (list . "apps/v1" "StatefulSet" "") | fromJson) -}}
true
{{- end -}}
{{- end -}}

{{/*
This chart's StatefulSet of the voters in the cluster, or of the observers if the context is theirs, as JSON; {} if there
is none or the rendering cannot see it. The translation asks for it before the values were read, so names can have any type.
*/}}
{{- define "zookeeper.runningSet" -}}
{{- $names := dict -}}
{{- range $key, $value := pick .Values "nameOverride" "fullnameOverride" -}}
{{- $_ := set $names $key (default "" $value | toString | trim) -}}
{{- end -}}
{{- $name := include "zookeeper.setName" (set (omit . "Values") "Values" $names) -}}
{{- $read := .runningSets -}}
{{- if not (hasKey $read $name) -}}
{{- $set := include "zookeeper.clusterFacts" . | fromJson | dig "statefulSets" $name dict -}}
{{- $set = $set | default (include "zookeeper.inCluster" (list . "apps/v1" "StatefulSet" $name) | fromJson) -}}
{{- $isOwn := and (dig "spec" "template" "metadata" "annotations" "arkeeper.io/config-checksum" "" $set) (not $set.metadata.deletionTimestamp) -}}
{{- $_ := set $read $name (ternary "{}" (toJson $set) (not $isOwn)) -}}
{{- end -}}
{{- get $read $name -}}
{{- end -}}
