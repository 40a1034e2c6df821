{{/*
Bitnami's chart renders these values as templates, also accepts them as YAML in a text, and reads logLevel in any case.
Without values of another chart, that holds only for commonLabels and commonAnnotations.
Takes root, and the values that were found, by path.
*/}}
{{- define "zookeeper.renderValues" -}}
{{- $values := .root.Values -}}
{{- /* Annotations for scrapers often name the port of the metrics in this way. */ -}}
{{- $given := deepCopy .root.translation.given -}}
{{- $port := $values.httpPort | default .root.generated.defaults.httpPort -}}
{{- include "zookeeper.overlay" (dict "object" $given "patch" (dict "metrics" (dict "containerPort" $port) "containerPorts" (dict "metrics" $port))) -}}
{{- $context := set (omit .root "Values") "Values" $given -}}
{{- range $section := list $values $values.service $values.serviceAccount .found -}}
{{- range $key, $value := pick (ternary $section dict (kindIs "map" $section)) "affinity" "annotations" "commonAnnotations" "commonLabels" "extraEnvVars" "extraVolumeMounts" "extraVolumes" "hostAliases" "nodeSelector" "podAnnotations" "podLabels" "service.headless" "tolerations" "topologySpreadConstraints" -}}
{{- $yaml := ternary $value (toYaml $value) (kindIs "string" $value) -}}
{{- if and (or $.root.translation.isForeign (has $key $.root.translation.shared)) $value (or (kindIs "string" $value) (contains "{{" $yaml)) -}}
{{- $_ := set $section $key (dig "value" $value (fromYaml (print "value:" (tpl $yaml $context | nindent 2)))) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if kindIs "string" $values.logLevel -}}
{{- $_ := set $values "logLevel" (upper $values.logLevel) -}}
{{- end -}}
{{- end -}}

{{/*
A text, rendered as a template. It sees the prepared values, and those of another chart as the user gave them.
Usage: {{ include "zookeeper.renderedText" (list . $text) }}
*/}}
{{- define "zookeeper.renderedText" -}}
{{- $values := deepCopy (first .).translation.given -}}
{{- include "zookeeper.overlay" (dict "object" $values "patch" (deepCopy (omit (first .).Values))) -}}
{{- tpl (last .) (set (omit (first .) "Values") "Values" $values) -}}
{{- end -}}
