{{- include "zookeeper.prepareValues" . }}
{{- /*
The leader writes data.record. The object has no field `data`, not even an empty one, and no `merge`: Helm and GitOps tools
leave a field alone only if no rendering has it.
*/ -}}
{{- define "zookeeper.record" -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "zookeeper.recordName" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "arkeeper.labels" . | nindent 4 }}
{{- end -}}
{{- include "zookeeper.merged" (list . "record" (include "zookeeper.record" .)) }}
