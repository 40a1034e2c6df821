{{- include "zookeeper.prepareValues" . }}
{{- define "zookeeper.role" -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "arkeeper.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "arkeeper.labels" . | nindent 4 }}
rules:
  {{- /* Members read the numbers of voters and observers. The observers' StatefulSet is listed even if there are none. */}}
  - apiGroups:
      - apps
    resources:
      - statefulsets
    resourceNames:
      - {{ include "arkeeper.fullname" . | quote }}
      - {{ printf "%s-observer" (include "arkeeper.fullname" .) | quote }}
    verbs:
      - get
  - apiGroups:
      - ""
    resources:
      - configmaps
    resourceNames:
      - {{ include "zookeeper.recordName" . | quote }}
    verbs:
      - get
      - patch
  {{- with include "zookeeper.claimSearch" . | fromJson }}
  - apiGroups:
      - ""
    resources:
      - persistentvolumeclaims
    {{- if not .release }}
    resourceNames:
      - {{ .claim | quote }}
    {{- end }}
    verbs:
      - get
      {{- if .release }}
      - list
      {{- end }}
  {{- end }}
  {{- if .Values.peersService.enabled }}
  {{- /* After a reinstall, DNS caches may have this Service's former cluster IP. */}}
  - apiGroups:
      - ""
    resources:
      - services
    resourceNames:
      - {{ include "zookeeper.peersName" . | quote }}
    verbs:
      - get
  {{- end }}
  {{- if .Values.rbac.events }}
  - apiGroups:
      - ""
    resources:
      - events
    verbs:
      - create
  {{- end }}
  {{- if .Values.rbac.markUnreachable }}
  {{- /* All seven voters are listed, so that kubectl scale needs no change of the Role. */}}
  - apiGroups:
      - ""
    resources:
      - pods/status
    resourceNames:
      {{- range until 7 }}
      - {{ printf "%s-%d" (include "arkeeper.fullname" $) . | quote }}
      {{- end }}
      {{- range until (int .Values.observers) }}
      - {{ printf "%s-observer-%d" (include "arkeeper.fullname" $) . | quote }}
      {{- end }}
    verbs:
      - patch
  {{- end }}
{{- end -}}
{{- if .Values.rbac.create }}
{{- include "zookeeper.merged" (list . "role" (include "zookeeper.role" .)) }}
{{- end }}
