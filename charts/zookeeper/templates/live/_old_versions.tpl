{{/*
Upgrades go through 0.6.0: members do not run beside older ones, and this chart reads some values differently than the charts
before it. The image tells the members' version, because a chart can run the members of another. A digest or a tag of the
user's own tells none, and is accepted. The StatefulSet of another chart does not count, nor does the image of one without pods.
*/}}
{{- define "zookeeper.problems.oldVersions" -}}
{{- $image := include "arkeeper.image" . -}}
{{- with include "zookeeper.oldVersion" $image }}
the image {{ $image }} has members of {{ . }}, expected 0.6.0 or newer; give the values a newer image, such as that with the tag {{ $.Chart.AppVersion }}
{{- end -}}
{{- $voters := include "zookeeper.runningSet" . | fromJson -}}
{{- $advice := "upgrade it with the chart and the image of 0.6.0 first, wait until all pods are replaced, and then upgrade to this version" -}}
{{- with dig "metadata" "labels" "app.kubernetes.io/version" "" $voters | print ":" | include "zookeeper.oldVersion" }}
StatefulSet {{ $voters.metadata.name }} is of chart {{ . }}, expected 0.6.0 or newer; {{ $advice }}. A parked release can stay parked for that
{{- else -}}
{{- $sets := list $voters -}}
{{- if .Values.observers -}}
{{- $sets = append $sets (include "zookeeper.runningSet" (set (omit . "observer") "observer" true) | fromJson) -}}
{{- end -}}
{{- range $set := compact $sets -}}
{{- with include "zookeeper.oldVersionOfPods" (list $ $set) }}
StatefulSet {{ $set.metadata.name }} has members of {{ . }}, expected 0.6.0 or newer; {{ $advice }}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
The version before 0.6.0 that a pod of a StatefulSet has, if any. Pods differ from the template only during a rollout, and
only a chart of 0.6.0 can have begun one without this check. So other upgrades need no permission to read pods.
Usage: {{ include "zookeeper.oldVersionOfPods" (list . STATEFULSET) }}
*/}}
{{- define "zookeeper.oldVersionOfPods" -}}
{{- $set := last . -}}
{{- $existing := dig "status" "replicas" 0 $set | int64 -}}
{{- $count := max $existing (int64 $set.spec.replicas) -}}
{{- $pods := ternary (list $set.spec.template) list (gt $count 0) -}}
{{- if and (lt (dig "status" "updatedReplicas" 0 $set | int64) $existing) (contains "-0.6." (dig "metadata" "labels" "app.kubernetes.io/version" "" $set)) -}}
{{- range until (int $count) -}}
{{- $pods = append $pods (include "zookeeper: the rollout of 0.6.0 is not finished; if you may not read pods, finish it with that chart first" (list (first $) (printf "%s-%d" $set.metadata.name .)) | fromJson) -}}
{{- end -}}
{{- end -}}
{{- $version := "" -}}
{{- range $pods -}}
{{- $version = $version | default (include "zookeeper.oldVersion" (include "zookeeper.memberOf" . | fromJson | dig "image" "")) -}}
{{- end -}}
{{- $version -}}
{{- end -}}

{{/*
Helm prints this name with the API server's refusal.
*/}}
{{- define "zookeeper: the rollout of 0.6.0 is not finished; if you may not read pods, finish it with that chart first" -}}
{{- include "zookeeper.inCluster" (list (first .) "v1" "Pod" (last .)) -}}
{{- end -}}

{{/*
The version before 0.6.0 that an image's tag names. Only Arkeeper's own form counts, which begins with ZooKeeper's version,
because a bare number can be the user's own.
  zk:3.10.0-0.5.0→0.5.0, zk:prod-3.10.0-0.5.0-rc1→0.5.0; zk:3.10.0-0.10.0, zk:0.5.0 and zk@sha256:9f…→nothing
*/}}
{{- define "zookeeper.oldVersion" -}}
{{- regexFind ":([^/]*[^/0-9.])?3[.][0-9]+[.][0-9]+-0[.][1-5][.][0-9]+[^/]*$" . | regexFind "[0-9]-0[.][1-5][.][0-9]+" | regexFind "0[.].*" -}}
{{- end -}}
