{{- include "zookeeper.prepareValues" . }}
{{- define "zookeeper.roleBinding" -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "arkeeper.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "arkeeper.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "arkeeper.fullname" . | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "arkeeper.serviceAccountName" . | quote }}
    namespace: {{ .Release.Namespace | quote }}
{{- end -}}
{{- if .Values.rbac.create }}
{{- include "zookeeper.merged" (list . "roleBinding" (include "zookeeper.roleBinding" .)) }}
{{- end }}
