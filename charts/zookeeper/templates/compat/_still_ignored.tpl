{{/*
A release that began with chart 0.3.0 or older can have stored values that had no effect then, and would now change the pods'
user or registry. The voters' StatefulSet has a hash of each, and the release keeps ignoring the value until it changes.
Returns true for such a value, and records it for the next upgrade.
Usage: {{ if include "zookeeper.isStillIgnored" (list . "podSecurityContext.fsGroup" 1001) }}
*/}}
{{- define "zookeeper.isStillIgnored" -}}
{{- $root := first . -}}
{{- $hash := include "zookeeper.translate.text" (last .) | sha256sum | trunc 8 -}}
{{- $recorded := include "zookeeper.runningSet" $root | fromJson | dig "metadata" "annotations" "arkeeper.io/ignored-values" "" -}}
{{- if has (printf "%s=%s" (index . 1) $hash) (splitList "," $recorded) -}}
{{- $_ := set $root.derived.stillIgnored (index . 1) $hash -}}
true
{{- end -}}
{{- end -}}

{{- define "zookeeper.warnings.stillIgnored" -}}
{{- with .derived.stillIgnored }}
The chart that created this release ignored {{ keys . | sortAlpha | join ", " }}, so this upgrade does, too. To change that, run 'kubectl -n {{ $.Release.Namespace }} annotate statefulset {{ include "arkeeper.fullname" $ }} arkeeper.io/ignored-values-' and upgrade again. Another user needs volumePermissions.enabled=true.
{{- end -}}
{{- end -}}
