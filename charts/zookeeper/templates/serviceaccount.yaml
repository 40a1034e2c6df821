{{- include "zookeeper.prepareValues" . }}
{{- define "zookeeper.serviceAccount" -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "arkeeper.serviceAccountName" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "arkeeper.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- end -}}
{{- if .Values.serviceAccount.create }}
{{- include "zookeeper.merged" (list . "serviceAccount" (include "zookeeper.serviceAccount" .)) }}
{{- end }}
