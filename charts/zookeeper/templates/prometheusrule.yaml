{{- include "zookeeper.prepareValues" . }}
{{- /*
What stands for the names in files/alerts.yaml, as JSON. Members are selected by namespace and pod, which both kinds of
monitors set. Each pod is named, because a pod that does not exist has no series.
*/ -}}
{{- define "zookeeper.alertTerms" -}}
{{- $name := include "arkeeper.fullname" . -}}
{{- $namespace := printf "namespace=%q" .Release.Namespace -}}
{{- $voters := printf "%s, pod=~\"%s-[0-9]+\"" $namespace $name -}}
{{- $members := printf "%s, pod=~%q" $namespace (include "zookeeper.podPattern" .) -}}
{{- $absent := list -}}
{{- range until (int .Values.servers) -}}
{{- $absent = append $absent (printf "absent(arkeeper_ready{%s, pod=\"%s-%d\"})" $namespace $name .) -}}
{{- end -}}
{{- $notReady := "count by (namespace, pod) (arkeeper_ready{%s} == 0)" -}}
{{- $terms := dict "$members}" (print $members "}") "$members," (print $members ",") -}}
{{- $_ := set $terms "$serving" (printf "arkeeper_ready{%s} == 1" $members) -}}
{{- $_ := set $terms "$votersDown" (join "\nor " (prepend $absent (printf $notReady $voters))) -}}
{{- range until (int .Values.observers) -}}
{{- $absent = append $absent (printf "absent(arkeeper_ready{%s, pod=\"%s-observer-%d\"})" $namespace $name .) -}}
{{- end -}}
{{- $_ := set $terms "$membersDown" (join "\nor " (prepend $absent (printf $notReady $members))) -}}
{{- range $key, $number := merge (pick .Values.backup "snapshotHours" "verifyHours") (pick .Values.limits "outstandingRequests") -}}
{{- $_ := set $terms (printf "${%s}" $key) (toString (int64 $number)) -}}
{{- end -}}
{{- range $key, $number := .Values.prometheusRule.thresholds -}}
{{- $_ := set $terms (printf "${%s}" $key) (toString (int64 $number)) -}}
{{- end -}}
{{- toJson $terms -}}
{{- end -}}

{{- define "zookeeper.prometheusRule" -}}
{{- $values := .Values.prometheusRule -}}
{{- $name := include "arkeeper.fullname" . -}}
{{- $terms := fromJson (include "zookeeper.alertTerms" .) -}}
{{- $off := concat $values.disabled (ternary (list "ZooKeeperBackupIsNotVerified") list (eq (int .Values.backup.verifyHours) 0)) -}}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "arkeeper.labels" . | nindent 4 }}
    {{- with $values.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups:
    - name: {{ printf "%s/%s" .Release.Namespace $name | quote }}
      rules:
        {{- $isEmpty := not $values.extraRules }}
        {{- range (fromYaml (.Files.Get "files/alerts.yaml")).alerts }}
        {{- if not (or (has .alert $off) (include "zookeeper.isParked" $)) }}
        {{- $isEmpty = false }}
        {{- $expr := .expr }}
        {{- range $term, $text := $terms }}
        {{- $expr = replace $term $text $expr }}
        {{- end }}
        - alert: {{ .alert }}
          expr: |-
            {{- $expr | nindent 12 }}
          for: {{ get $values.for .alert | default .for }}
          labels:
            severity: {{ get $values.severity .alert | default .severity | default "warning" | quote }}
            namespace: {{ $.Release.Namespace | quote }}
            ensemble: {{ $name | quote }}
            {{- with $values.alertLabels }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          annotations:
            summary: {{ .summary | quote }}
            runbook: docs/runbooks.md#{{ lower .alert }}
            {{- if $values.runbookUrl }}
            runbook_url: {{ printf "%s#%s" $values.runbookUrl (lower .alert) | quote }}
            {{- end }}
        {{- end }}
        {{- end }}
        {{- if $isEmpty }} []{{ end }}
        {{- with $values.extraRules }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end -}}
{{- if .Values.prometheusRule.enabled }}
{{- include "zookeeper.merged" (list . "prometheusRule" (include "zookeeper.prometheusRule" .)) }}
{{- end }}
