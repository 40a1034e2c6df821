{{/*
Numbers in extraConfig with which ZooKeeper cannot run. The rules come from the class NumberKeys, and members say the same.
*/}}
{{- define "zookeeper.problems.numbers" -}}
{{- $given := dict -}}
{{- range $key, $value := .Values.extraConfig -}}
{{- $_ := set $given $key (include "zookeeper.scalar" $value | trim) -}}
{{- end -}}
{{- $isUsable := true -}}
{{- range $key, $rule := .generated.numberKeys -}}
{{- if hasKey $given $key -}}
{{- $text := get $given $key -}}
{{- $isRefused := not (regexMatch (printf "^(%s)$" $rule.syntax) $text) -}}
{{- if regexMatch "^[+-]?[0-9]+$" $text -}}
{{- range $rule.refused -}}
{{- $isRefused = or $isRefused (and (le (float64 .from) (float64 $text)) (le (float64 $text) (float64 .to))) -}}
{{- end -}}
{{- end -}}
{{- range $other, $values := $rule.onlyWith -}}
{{- $isRefused = and $isRefused (regexMatch (printf "^(%s)$" $values) (get $given $other)) -}}
{{- end -}}
{{- if $isRefused -}}
{{- $isUsable = false }}
extraConfig.{{ $key }} is '{{ $text }}', expected {{ $rule.expected }}; {{ $rule.advice }}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if $isUsable -}}
{{- include "zookeeper.problems.numbersWithTick" (dict "given" $given "tick" (int64 .Values.tickTimeMs)) -}}
{{- end -}}
{{- end -}}

{{/*
Session timeouts in the wrong order, and a number of ticks whose milliseconds overflow to 0 or less in 32 bits.
The texts pass through float64, because int64 reads a leading zero as octal.
*/}}
{{- define "zookeeper.problems.numbersWithTick" -}}
{{- $givenMin := get .given "minSessionTimeout" | default "-1" | float64 | int64 -}}
{{- $givenMax := get .given "maxSessionTimeout" | default "-1" | float64 | int64 -}}
{{- $min := ternary (mul 2 .tick) $givenMin (eq $givenMin -1) -}}
{{- $max := ternary (mul 20 .tick) $givenMax (eq $givenMax -1) -}}
{{- if and (gt $min $max) (eq $givenMax -1) }}
extraConfig.minSessionTimeout is '{{ .given.minSessionTimeout }}', expected at most maxSessionTimeout ({{ $max }}); lower it, or raise maxSessionTimeout
{{- else if gt $min $max }}
extraConfig.maxSessionTimeout is '{{ .given.maxSessionTimeout }}', expected at least minSessionTimeout ({{ $min }}); raise it, or lower minSessionTimeout
{{- end -}}
{{- $millis := get .given "connectToLearnerMasterLimit" | default "0" | float64 | int64 | mul .tick -}}
{{- if and (gt $millis 0) (ge (mod (sub $millis 1) 4294967296) 2147483647) }}
extraConfig.connectToLearnerMasterLimit is '{{ .given.connectToLearnerMasterLimit }}', expected at most {{ div 2147483647 .tick }} ticks; use 0 for initTicks
{{- end -}}
{{- end -}}
