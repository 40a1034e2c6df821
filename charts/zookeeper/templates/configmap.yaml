{{- include "zookeeper.prepareValues" . }}
{{- define "zookeeper.configMap" -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "arkeeper.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "arkeeper.labels" . | nindent 4 }}
  {{- with include "zookeeper.translatedValues" . }}
  annotations:
    arkeeper.io/translated-values: |
      {{- . | nindent 6 }}
  {{- end }}
data:
  member.properties: |
    {{- include "zookeeper.memberProperties" . | nindent 4 }}
  ensemble.properties: |
    {{- $servers := int64 (include "zookeeper.keptServers" .) }}
    {{- if not $servers }}
    # Parked. With the largest size, no member gives up its vote when it stops.
    {{- end }}
    servers={{ default 7 $servers }}
    {{- with .Values.observers }}
    observers={{ int64 . }}
    {{- end }}
  {{- if .Values.adopt }}
  adopt: "true"
  {{- end }}
  {{- with include "zookeeper.claimSearch" . | fromJson }}
  earlier-claims.properties: |
    {{- range $key, $value := . }}
    {{ $key }}={{ $value }}
    {{- end }}
  {{- end }}
  {{- with include "zookeeper.chroots" . }}
  chroots.properties: |
    {{- . | nindent 4 }}
  {{- end }}
  {{- if .Values.applications }}
  applications.json: |
    {{- include "zookeeper.applications" . | nindent 4 }}
  {{- end }}
  {{- with .Values.auth.kerberos.krb5Conf }}
  krb5.conf: |-
    {{- trim . | nindent 4 }}
  {{- end }}
{{- end -}}
{{- include "zookeeper.merged" (list . "configMap" (include "zookeeper.configMap" .)) }}
