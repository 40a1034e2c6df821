{{/*
An extra object that the release has already. Helm would apply both, and the later one would replace the other.
*/}}
{{- define "zookeeper.problems.extraObjects" -}}
{{- $filesByKind := dict
      "Certificate" "certificate"
      "ConfigMap" "configmap configmap-record dashboard"
      "NetworkPolicy" "networkpolicy"
      "Pod" "tests/write-and-read"
      "PodDisruptionBudget" "poddisruptionbudget poddisruptionbudget-observer"
      "PodMonitor" "podmonitor"
      "PrometheusRule" "prometheusrule"
      "Role" "role"
      "RoleBinding" "rolebinding"
      "Secret" "secret-tls"
      "Service" "service-client service-external service-headless service-peers"
      "ServiceAccount" "serviceaccount"
      "ServiceMonitor" "servicemonitor"
      "StatefulSet" "statefulset statefulset-observer" -}}
{{- $own := dict -}}
{{- $seen := dict -}}
{{- range $object := .derived.extraObjects -}}
{{- $kind := toString $object.kind -}}
{{- range get $filesByKind $kind | splitList " " | compact -}}
{{- range include (printf "%s/%s.yaml" $.Template.BasePath .) $ | splitList "\n---" -}}
{{- with fromYaml . }}{{ $_ := set $own (include "zookeeper.objectKey" (list $ .)) true }}{{ end -}}
{{- end -}}
{{- end -}}
{{- $_ := unset $filesByKind $kind -}}
{{- $key := include "zookeeper.objectKey" (list $ $object) -}}
{{- if hasKey $own $key }}
extraObjects has the {{ $kind }} {{ $object.metadata.name }}, which would replace the chart's own; rename it, or change the chart's object with `merge`
{{- else if regexMatch "\"helm[.]sh/hook\":" (toJson $object.metadata.annotations) -}}
{{- /* A hook may have the name of another extra object, because Helm applies it at another time. */ -}}
{{- else if hasKey $seen $key }}
extraObjects has the {{ $kind }} {{ $object.metadata.name }} twice; remove or rename one
{{- else -}}
{{- $_ := set $seen $key true -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
What identifies an object: its API group, kind, namespace and name.
*/}}
{{- define "zookeeper.objectKey" -}}
{{- with last . -}}
{{- dir (toString .apiVersion) }} {{ .kind }} {{ (.metadata).namespace | default (first $).Release.Namespace }} {{ (.metadata).name -}}
{{- end -}}
{{- end -}}
