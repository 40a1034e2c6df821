{{/*
Translates the values of other charts in place, by the rules of files/other-charts.yaml, and takes them out of .Values,
so that only this chart's values are checked. The result is in .translation:
  given     the values as the user gave them
  taken     what was taken out: [mapping, key, value]
  isForeign whether the values are those of another chart, so that zookeeper.adapt applies
  unknown   keys that no chart has
  sources   for each value that was set, the path that it came from
  lines     what was translated; ignored: the paths for each reason; problems: what was refused
What objects need besides values goes to .derived.
*/}}
{{- define "zookeeper.translate" -}}
{{- $t := dict "table" (.Files.Get "files/other-charts.yaml") "taken" list "unknown" list "sources" dict "lines" list "ignored" dict "problems" list "isForeign" false -}}
{{- $_ := set . "translation" $t -}}
{{- $_ := set $t "given" (deepCopy (omit .Values)) -}}
{{- $found := dict -}}
{{- $_ := set $t "shared" (include "zookeeper.sharedValues" . | splitList " ") -}}
{{- include "zookeeper.translate.take" (dict "t" $t "found" $found "values" .Values "schema" .generated.schema "prefix" "") -}}
{{- range $path, $_ := $found -}}
{{- $_ := set $t "isForeign" (or $t.isForeign (not $.Chart.IsRoot) (not (has $path $t.shared))) -}}
{{- end -}}
{{- include "zookeeper.adapt.openShift" . -}}
{{- if $found -}}
{{- $_ := set $t "rules" (fromYaml $t.table) -}}
{{- include "zookeeper.renderValues" (dict "root" . "found" $found) -}}
{{- /* The first value for a target wins. In Bitnami's image, options and variables win over values. */ -}}
{{- range $values := list (pick $found "extraEnvVars" "jvmFlags") (omit $found "extraEnvVars" "jvmFlags") -}}
{{- range $path, $value := $values -}}
{{- include "zookeeper.translate.value" (dict "root" $ "path" $path "value" $value) -}}
{{- end -}}
{{- end -}}
{{- range $key := ternary $t.unknown list $t.isForeign -}}
{{- if or (has (toJson (get $key.in $key.key)) (list "null" (quote ""))) (include "zookeeper.translate.leftToParent" (set $key "root" $)) -}}
{{- $_ := set $t "taken" (append $t.taken (list $key.in $key.key (get $key.in $key.key))) -}}
{{- $_ := unset $key.in $key.key -}}
{{- end -}}
{{- end -}}
{{- $_ := unset $t "unknown" -}}
{{- end -}}
{{- include "zookeeper.adapt.image" . -}}
{{- end -}}

{{/*
Moves the keys of a section that the table has to `found`, by path. It searches the table's text, so that a release
without such keys does not parse it.
*/}}
{{- define "zookeeper.translate.take" -}}
{{- range $key, $value := .values -}}
{{- $path := print $.prefix $key -}}
{{- with and (not (has $path $.t.shared)) (get $.schema.properties $key) -}}
{{- if and .properties (kindIs "map" $value) -}}
{{- include "zookeeper.translate.take" (dict "t" $.t "found" $.found "values" $value "schema" . "prefix" (print $path ".")) -}}
{{- end -}}
{{- else -}}
{{- if and (not (contains "." $key)) (regexMatch (printf "\n%s[.:=]" (regexQuoteMeta $path)) $.t.table) -}}
{{- $_ := set $.found $path $value -}}
{{- $_ := set $.t "taken" (append $.t.taken (list $.values $key $value)) -}}
{{- $_ := unset $.values $key -}}
{{- else -}}
{{- $_ := set $.t "unknown" (append $.t.unknown (dict "in" $.values "path" $path "parent" (trimSuffix "." $.prefix) "key" $key "known" (keys $.schema.properties))) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Finds the rule for a value, or for each value below it, and applies it. Takes root, path and value; optionally `key`, if
the table has it under another path, and `rule`, for a path that the table does not have.
*/}}
{{- define "zookeeper.translate.value" -}}
{{- $t := .root.translation -}}
{{- $key := default .path .key -}}
{{- $rule := get $t.rules $key | default .rule -}}
{{- $text := include "zookeeper.translate.text" .value -}}
{{- $isSection := contains (printf "\n%s." $key) $t.table -}}
{{- if and (kindIs "string" .value) (contains (printf "\n%s=" $key) $t.table) -}}
{{- /* A rule for one value applies in each letter case. */ -}}
{{- with regexFind (printf "\n%s=(?i:%s): " (regexQuoteMeta $key) (regexQuoteMeta $text)) $t.table -}}
{{- $text = trimPrefix (printf "\n%s=" $key) . | trimSuffix ": " -}}
{{- $_ := set $ "value" $text -}}
{{- end -}}
{{- end -}}
{{- if and $text $isSection (kindIs "map" .value) -}}
{{- range $name, $value := .value -}}
{{- include "zookeeper.translate.value" (dict "root" $.root "path" (print $.path "." $name) "value" $value "rule" $rule) -}}
{{- end -}}
{{- else if hasKey $t.rules (print $key "=" $text) -}}
{{- include "zookeeper.translate.apply" (set . "rule" (get $t.rules (print $key "=" $text))) -}}
{{- else if not $text -}}
{{- include "zookeeper.translate.skip" (list . "it is empty") -}}
{{- else if and $rule (eq $text "false") (or $rule.refuse $rule.convert) (not (hasPrefix "env." .path)) -}}
{{- include "zookeeper.translate.skip" (list . "it is off") -}}
{{- else if $rule -}}
{{- include "zookeeper.translate.apply" (set . "rule" $rule) -}}
{{- else if $isSection -}}
{{- include "zookeeper.translate.refuse" (list . "expected a mapping; correct it") -}}
{{- else -}}
{{- $steps := splitList "." .path -}}
{{- $unknown := dict "root" .root "path" .path "parent" (join "." (initial $steps)) "key" (last $steps) "known" list -}}
{{- if not (include "zookeeper.translate.leftToParent" $unknown) -}}
{{- $_ := set $t "problems" (append $t.problems (include "zookeeper.problems.misspelt" $unknown)) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Applies a rule. Takes root, path, value and rule, as the conversions do.
*/}}
{{- define "zookeeper.translate.apply" -}}
{{- $t := .root.translation -}}
{{- $replacement := "" -}}
{{- range .rule.unless -}}
{{- if not (has (include "zookeeper.translate.given" (list $.root .)) (list "" "false")) -}}
{{- $replacement = . -}}
{{- end -}}
{{- end -}}
{{- if $replacement -}}
{{- include "zookeeper.translate.ignore" (list . (print $replacement " is set")) -}}
{{- else if and (or (eq (toString .rule.wasIgnored) "true") (and .rule.wasIgnored (not .root.Chart.IsRoot))) (include "zookeeper.isStillIgnored" (list .root .path .value)) -}}
{{- include "zookeeper.translate.ignore" (list . "the chart that created this release ignored it") -}}
{{- else if .rule.refuse -}}
{{- include "zookeeper.translate.refuse" (list . .rule.refuse) -}}
{{- else if .rule.ignore -}}
{{- include "zookeeper.translate.ignore" (list . .rule.ignore) -}}
{{- else if .rule.partOf -}}
{{- $_ := set $t "parts" (set (default dict $t.parts) .path .rule.partOf) -}}
{{- else if .rule.convert -}}
{{- include (print "zookeeper.convert." .rule.convert) . -}}
{{- else if .rule.set -}}
{{- range $to, $value := .rule.set -}}
{{- include "zookeeper.translate.put" (list $ $to $value) -}}
{{- end -}}
{{- else -}}
{{- $value := .value -}}
{{- $text := include "zookeeper.translate.text" $value -}}
{{- if and .rule.unit (regexMatch "^[0-9]+$" $text) -}}
{{- $value = print $text .rule.unit -}}
{{- else if and (hasPrefix "merge.statefulSet." (toString .rule.to)) (regexMatch "^[0-9]+$" $text) -}}
{{- $value = atoi $text -}}
{{- end -}}
{{- range ternary .rule.to (list .rule.to) (kindIs "slice" .rule.to) -}}
{{- include "zookeeper.translate.put" (list $ . $value) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Sets a value of this chart, unless it differs from its default already: Helm does not tell a chart which values a user
has set. Mappings, and lists that are empty by default, are added to.
Usage: {{ include "zookeeper.translate.put" (list . "limits.words" .value) }}
*/}}
{{- define "zookeeper.translate.put" -}}
{{- $from := first . -}}
{{- $to := index . 1 -}}
{{- $value := deepCopy (last .) -}}
{{- $t := $from.root.translation -}}
{{- $steps := regexSplit "[.]" $to (ternary 2 -1 (hasPrefix "extraConfig." $to)) -}}
{{- $section := $from.root.Values -}}
{{- $defaults := $from.root.generated.defaults -}}
{{- range initial $steps -}}
{{- $next := get $section . | default dict -}}
{{- $_ := set $section . $next -}}
{{- $section = ternary $next dict (kindIs "map" $next) -}}
{{- $defaults = get $defaults . | default dict -}}
{{- end -}}
{{- $key := last $steps -}}
{{- $old := get $section $key -}}
{{- $oldText := include "zookeeper.translate.text" $old -}}
{{- $text := include "zookeeper.translate.text" $value -}}
{{- $unchanged := list (include "zookeeper.translate.text" (get $defaults $key)) (ternary "hard" "" (eq $to "antiAffinity")) -}}
{{- $winner := "" -}}
{{- if and (kindIs "map" $old) (kindIs "map" $value) -}}
{{- $value = mergeOverwrite $value $old -}}
{{- else if and (kindIs "slice" $old) (kindIs "slice" $value) (not (get $defaults $key)) -}}
{{- $value = concat $old $value | uniq -}}
{{- else if ne $oldText $text -}}
{{- $winner = get $t.sources $to | default (ternary "" $to (has $oldText $unchanged)) -}}
{{- end -}}
{{- if $winner -}}
{{- include "zookeeper.translate.ignore" (list $from (print $winner " is set")) -}}
{{- else -}}
{{- $_ := set $section $key $value -}}
{{- $_ := set $t.sources $to (get $t.sources $to | default $from.path) -}}
{{- $shown := ternary "" (print "=" (include "zookeeper.shown" $value)) (or (kindIs "map" $value) (kindIs "slice" $value)) -}}
{{- $_ := set $t "lines" (append $t.lines (printf "translated: %s -> %s%s" $from.path $to $shown)) -}}
{{- end -}}
{{- end -}}

{{/*
Neither of these two shows the value, which can be a password.
Usage: {{ include "zookeeper.translate.ignore" (list . "it is off") }}
*/}}
{{- define "zookeeper.translate.ignore" -}}
{{- $ignored := (first .).root.translation.ignored -}}
{{- $_ := set $ignored (last .) (append (get $ignored (last .) | default list) (first .).path) -}}
{{- end -}}

{{- define "zookeeper.translate.refuse" -}}
{{- $t := (first .).root.translation -}}
{{- $_ := set $t "problems" (append $t.problems (printf "%s %s: %s" (first .).path (ternary "cannot be translated" "is not valid" $t.isForeign) (last .))) -}}
{{- end -}}

{{/*
Ignores a value that asks for nothing. Only the report on another chart's values lists it.
*/}}
{{- define "zookeeper.translate.skip" -}}
{{- if (first .).root.translation.isForeign -}}
{{- include "zookeeper.translate.ignore" . -}}
{{- end -}}
{{- end -}}

{{/*
A value as text, to compare it: "Yes"→true, 3.0→3, [a, b]→a b, and null, [] and {}→nothing.
*/}}
{{- define "zookeeper.translate.text" -}}
{{- if kindIs "map" . -}}
{{- if . }}{{ toJson . }}{{ end -}}
{{- else if kindIs "slice" . -}}
{{- join " " . -}}
{{- else if not (kindIs "invalid" .) -}}
{{- $text := trim (include "zookeeper.scalar" .) -}}
{{- get (dict "true" "true" "yes" "true" "on" "true" "false" "false" "no" "false" "off" "false") (lower $text) | default $text -}}
{{- end -}}
{{- end -}}

{{/*
The text of a value before the translation; empty if it is not there.
Usage: {{ include "zookeeper.translate.given" (list .root "tls.client.auth") }}
*/}}
{{- define "zookeeper.translate.given" -}}
{{- $value := (first .).translation.given -}}
{{- range splitList "." (last .) -}}
{{- $value = get (ternary $value dict (kindIs "map" $value)) . -}}
{{- end -}}
{{- include "zookeeper.translate.text" $value -}}
{{- end -}}

{{/*
Bitnami's chart accepts any key, so its parents keep values of their own among its values. Returns true if it has
ignored such a key. It never ignores one that resembles a known key, or that could be meant to protect the ensemble.
Takes what zookeeper.problems.misspelt takes.
*/}}
{{- define "zookeeper.translate.leftToParent" -}}
{{- if not (or .root.Chart.IsRoot (contains "." .key) (regexMatch "^(auth|tls|networkPolicy)[.]" .path) (include "zookeeper.nearestKey" .)) -}}
{{- include "zookeeper.translate.ignore" (list . "this chart does not know it; a parent chart may read it") -}}
true
{{- end -}}
{{- end -}}
