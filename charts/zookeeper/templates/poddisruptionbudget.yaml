{{- include "zookeeper.prepareValues" . }}
{{- define "zookeeper.podDisruptionBudget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "zookeeper.setName" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "arkeeper.labels" . | nindent 4 }}
spec:
  {{- if hasKey . "observer" }}
  {{- /* Observers do not count for the quorum. One at a time keeps the others available for clients. */}}
  maxUnavailable: 1
  {{- else }}
  minAvailable: {{ include "zookeeper.minAvailable" . }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "zookeeper.countedLabels" . | nindent 6 }}
{{- end -}}
{{- include "zookeeper.merged" (list . "podDisruptionBudget" (include "zookeeper.podDisruptionBudget" .)) }}
