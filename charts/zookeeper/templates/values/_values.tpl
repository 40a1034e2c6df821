{{/*
Prepares .Values for all templates: no value is missing, and each has the type of its schema. An empty value gets its
default, even if Helm has removed the default. Other notations become the usual one, such as "3" for a number. An
invalid value becomes a problem and gets its default, so that the other values can be checked, too. Each template that
renders an object calls this first, because Helm decides the order of the templates.

Objects read .Values and .derived, which has what follows from several values or has no value of its own:
  ids            the user and groups of the pods; empty if the platform chooses them
  changesOwner   whether an init container gives the volumes to that user
  common         labels and annotations for all objects
  extraObjects   the objects of that value, after their templates were rendered
  headlessName   another name for the headless Service
  mayReplace     whether the release may have had another ZooKeeper chart: this is a dependency, or the values are of another chart
  servicePorts   further ports of the client Service, each with the value of the port that it leads to
  portNames      other names for the Services' ports
  stillIgnored   a hash of each value that this release ignores, because the chart that created it did
*/}}
{{- define "zookeeper.prepareValues" -}}
{{- if not (hasKey . "valueProblems") -}}
{{- include "zookeeper.requireHelm" . -}}
{{- $known := fromJson (.Files.Get "files/values.json") -}}
{{- $_ := set . "generated" $known -}}
{{- $_ := set . "derived" (dict "ids" (dict "runAsUser" 1000 "runAsGroup" 1000 "fsGroup" 1000) "common" dict "servicePorts" dict "portNames" dict "stillIgnored" dict "extraObjects" list) -}}
{{- $_ := set . "runningSets" dict -}}
{{- include "zookeeper.translate" . -}}
{{- $_ := set .derived "mayReplace" (or .translation.isForeign (not .Chart.IsRoot)) -}}
{{- include "zookeeper.globalImage" . -}}
{{- $_ := set . "valueProblems" (include "zookeeper.readSection" (dict "schema" $known.schema "values" .Values "defaults" $known.defaults "path" "" "root" .)) -}}
{{- include "zookeeper.pushedImage" . -}}
{{- $_ := set . "valueProblems" (print .valueProblems (include "zookeeper.rancherRegistry" .)) -}}
{{- include "zookeeper.globalPullSecrets" . -}}
{{- if .translation.isForeign -}}
{{- include "zookeeper.adapt" . -}}
{{- else if .translation.taken -}}
{{- include "zookeeper.dropOwnCommonLabels" . -}}
{{- end -}}
{{- $_ := set . "valueProblems" (print .valueProblems (include "zookeeper.readExtraObjects" .)) -}}
{{- if not .Chart.IsRoot -}}
{{- include "zookeeper.valuesForParent" . -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Reads all values of a section, in place, and returns its problems, one sentence per line. Takes the section's schema,
values, defaults and path.
*/}}
{{- define "zookeeper.readSection" -}}
{{- range $key := sortAlpha (keys .values) -}}
{{- if not (hasKey $.schema.properties $key) }}
{{ include "zookeeper.problems.misspelt" (dict "root" $.root "path" (join "." (compact (list $.path $key))) "parent" $.path "key" $key "known" (keys $.schema.properties)) -}}
{{- end -}}
{{- end -}}
{{- /* zookeeper.readExtraObjects reads that value after all others. */ -}}
{{- range $key, $schema := omit .schema.properties "extraObjects" -}}
{{- $default := dict -}}
{{- if hasKey $.defaults $key -}}
{{- $default = dict "value" (get $.defaults $key) -}}
{{- end -}}
{{- include "zookeeper.readValue" (dict "schema" $schema "in" $.values "key" $key "default" $default "required" (has $key (default list $.schema.required)) "path" (join "." (compact (list $.path $key))) "root" $.root) -}}
{{- end -}}
{{- end -}}

{{/*
Reads one value, in place. Takes its schema, the mapping that has it, its key there, its default as {value: DEFAULT} or
{}, whether it is required, and its path.
*/}}
{{- define "zookeeper.readValue" -}}
{{- $type := ternary .schema.type "scalar" (kindIs "string" .schema.type) -}}
{{- $value := get .in .key -}}
{{- $empty := or (not (hasKey .in .key)) (kindIs "invalid" $value) -}}
{{- if kindIs "string" $value -}}
{{- $emptyIsAValue := or (has "" (default list .schema.enum)) (and (eq $type "string") (not .schema.enum) (not .schema.format) (regexMatch (default "" .schema.pattern) "")) -}}
{{- $empty = or $empty (and (not (trim $value)) (not $emptyIsAValue)) -}}
{{- else if not $value -}}
{{- /* Many charts have {} as an empty list, and [] as an empty mapping. */ -}}
{{- $empty = or $empty (and (eq $type "array") (kindIs "map" $value)) (and (eq $type "object") (kindIs "slice" $value)) -}}
{{- end -}}
{{- $expected := "" -}}
{{- if and $empty .required (hasKey .default "value") -}}
{{- $_ := set .in .key (deepCopy .default.value) -}}
{{- else if and $empty .required }}
{{ .path }} is missing, expected {{ default "a value" .schema.expected }}; add it
{{- else if $empty -}}
{{- $_ := unset .in .key -}}
{{- else if eq $type "object" -}}
{{- if not (kindIs "map" $value) -}}
{{- $expected = printf "a mapping%s" (ternary (printf " with %s" (join ", " (keys (default dict .schema.properties) | sortAlpha))) "" (hasKey .schema "properties")) -}}
{{- else -}}
{{- include "zookeeper.readMapping" (dict "schema" .schema "values" $value "defaults" (default dict .default.value) "path" .path "root" .root) -}}
{{- end -}}
{{- else if eq $type "array" -}}
{{- if and (kindIs "string" $value) (has .schema.items.type (list "string" "integer")) -}}
{{- $value = compact (regexSplit "[,;\\s]+" $value -1) -}}
{{- else if and (kindIs "string" $value) (hasKey .schema.items "shorthand") -}}
{{- $value = compact (regexSplit "[,;\\s]+" $value -1) -}}
{{- end -}}
{{- if not (kindIs "slice" $value) -}}
{{- $expected = "a list, whose lines begin with a hyphen" -}}
{{- else -}}
{{- include "zookeeper.readList" (dict "schema" .schema "value" $value "in" .in "key" .key "path" .path "root" .root) -}}
{{- end -}}
{{- else -}}
{{- $read := fromJson (include "zookeeper.readScalar" (dict "schema" .schema "type" $type "value" $value "path" .path)) -}}
{{- $expected = $read.expected -}}
{{- if hasKey $read "value" -}}
{{- $_ := set .in .key (ternary (int64 $read.value) $read.value (eq $type "integer")) -}}
{{- end -}}
{{- end -}}
{{- if $expected }}
{{ .path }} is {{ include "zookeeper.shown" $value }}, expected {{ $expected }}{{ if not (contains ";" $expected) }}; correct it{{ end }}
{{- if hasKey .default "value" -}}
{{- $_ := set .in .key (deepCopy .default.value) -}}
{{- else -}}
{{- $_ := unset .in .key -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Reads a mapping: a section, a mapping with free keys, or a part of Kubernetes' API.
*/}}
{{- define "zookeeper.readMapping" -}}
{{- if hasKey .schema "properties" -}}
{{- include "zookeeper.readSection" . -}}
{{- else if hasKey .schema "additionalProperties" -}}
{{- range $key := sortAlpha (keys .values) -}}
{{- $path := printf "%s.%s" $.path $key -}}
{{- if or (not (regexMatch $.schema.propertyNames.pattern $key)) (gt (len $key) (int (default 317 $.schema.propertyNames.maxLength))) }}
{{ $path }} is not a valid key, expected {{ $.schema.propertyNames.expected }}; rename it
{{- end -}}
{{- include "zookeeper.readValue" (dict "schema" $.schema.additionalProperties "in" $.values "key" $key "default" dict "required" false "path" $path "root" $.root) -}}
{{- end -}}
{{- else -}}
{{- range $key := .schema.required -}}
{{- if not (get $.values $key) }}
{{ $.path }}.{{ $key }} is missing; add it
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Reads the items of a list. Empty items are ignored, and a name can stand for a mapping with that name.
*/}}
{{- define "zookeeper.readList" -}}
{{- $items := list -}}
{{- range $i, $item := .value -}}
{{- $path := printf "%s[%d]" $.path $i -}}
{{- if and (kindIs "string" $item) $item (hasKey $.schema.items "shorthand") -}}
{{- $item = dict $.schema.items.shorthand $item -}}
{{- end -}}
{{- $holder := dict "item" $item -}}
{{- $problems := include "zookeeper.readValue" (dict "schema" $.schema.items "in" $holder "key" "item" "default" dict "required" false "path" $path "root" $.root) -}}
{{- $problems -}}
{{- if and (not $problems) (hasKey $holder "item") -}}
{{- if and $.schema.uniqueItems (has $holder.item $items) }}
{{ $path }} is {{ include "zookeeper.shown" $holder.item }}, which is in the list already; remove it
{{- end -}}
{{- $items = append $items $holder.item -}}
{{- end -}}
{{- end -}}
{{- $_ := set .in .key $items -}}
{{- end -}}

{{/*
A value in a sentence: text in one line, large numbers without an exponent.
*/}}
{{- define "zookeeper.shown" -}}
{{- if kindIs "map" . -}}
a mapping
{{- else if kindIs "slice" . -}}
a list
{{- else if kindIs "string" . -}}
{{- default "empty" (trunc 100 (first (splitList "\n" .))) -}}
{{- else if kindIs "bool" . -}}
{{- . -}}
{{- else -}}
{{- include "zookeeper.quantity" . -}}
{{- end -}}
{{- end -}}
