{{/*
The values of this chart that have the same name in other charts, separated by spaces. The rules of files/other-charts.yaml
read them. Alone they adapt nothing else, but below a parent chart they count as values of another chart. They have no
default in values.yaml, because a chart cannot tell a default from a value that the user has set.

extraObjects is one of them only if it is empty, or still ignored. Stored values below a parent chart rely on that.
*/}}
{{- define "zookeeper.sharedValues" -}}
commonAnnotations commonLabels containerSecurityContext podSecurityContext volumePermissions
{{- if or (not .Values.extraObjects) (and (not .Chart.IsRoot) (include "zookeeper.isStillIgnored" (list . "extraObjects" .Values.extraObjects))) }} extraObjects{{ end -}}
{{- end -}}

{{/*
Leaves the labels that the chart sets itself out of commonLabels.
*/}}
{{- define "zookeeper.dropOwnCommonLabels" -}}
{{- range $label, $_ := fromYaml (include "arkeeper.labels" .) -}}
{{- if hasKey (default dict $.derived.common.labels) $label -}}
{{- include "zookeeper.adapt.dropLabel" (list $ $label) -}}
{{- end -}}
{{- end -}}
{{- end -}}
