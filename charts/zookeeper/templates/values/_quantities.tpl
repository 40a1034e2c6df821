{{/*
A quantity as text, from text or a number. Helm passes large numbers as floating point, and 3221225472 must not become
3.221225472e+09: "3Gi"→3Gi, 3221225472→3221225472, 0.5→0.5.
Usage: {{ include "zookeeper.quantity" .Values.resources.requests.memory | quote }}
*/}}
{{- define "zookeeper.quantity" -}}
{{- if kindIs "string" . -}}
{{- . -}}
{{- else if eq (float64 .) (float64 (int64 .)) -}}
{{- int64 . -}}
{{- else -}}
{{- . -}}
{{- end -}}
{{- end -}}

{{/*
The number that a Kubernetes quantity stands for: "3Gi"→3221225472, "3G"→3000000000, "500m"→0.5. Compare it as floating
point; it is exact up to 8 PiB.
Usage: float64 (include "zookeeper.quantityNumber" "3Gi")
*/}}
{{- define "zookeeper.quantityNumber" -}}
{{- $text := include "zookeeper.quantity" . -}}
{{- $units := dict
      "m" 0.001 "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "E" 1e18
      "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624 "Ei" 1152921504606846976 -}}
{{- mulf (float64 (regexFind "^[0-9.]+" $text)) (get $units (regexFind "[a-zA-Z]*$" $text)) -}}
{{- end -}}

{{/*
The bytes of a heap size. The JVM's units are binary, in upper and lower case: "2G"→2147483648, "512m"→536870912.
Usage: float64 (include "zookeeper.heapBytes" .Values.heap)
*/}}
{{- define "zookeeper.heapBytes" -}}
{{- $units := dict "k" 1024 "m" 1048576 "g" 1073741824 -}}
{{- mulf (float64 (regexFind "^[0-9]+" .)) (get $units (lower (regexFind "[a-zA-Z]$" .))) -}}
{{- end -}}

{{/*
Suggested memory for a heap: twice the heap, but at most 1Gi more than it. 2G→3Gi, 512m→1Gi, 300m→600Mi.
Usage: set it to {{ include "zookeeper.memoryForHeap" .Values.heap }}
*/}}
{{- define "zookeeper.memoryForHeap" -}}
{{- $heap := int64 (ceil (divf (float64 (include "zookeeper.heapBytes" .)) 1048576)) -}}
{{- $memory := add $heap (min $heap 1024) -}}
{{- if eq (mod $memory 1024) 0 -}}
{{- div $memory 1024 -}}Gi
{{- else -}}
{{- $memory -}}Mi
{{- end -}}
{{- end -}}

{{/*
How the second quantity differs from the first, whatever their units. A quantity that cannot be read counts as the same.
  10Gi and 10240Mi→nothing, 1e10 and 10G→nothing, 10Gi and 10G→smaller, 10G and 10Gi→larger
*/}}
{{- define "zookeeper.sizeChange" -}}
{{- $sizes := list -}}
{{- range . -}}
{{- $text := include "zookeeper.quantity" . -}}
{{- if regexMatch "^[0-9.]+([eE][-+]?[0-9]+)?$" $text -}}
{{- $sizes = append $sizes (float64 $text) -}}
{{- else if regexMatch "^[0-9.]+([mkMGTPE]|[KMGTPE]i)$" $text -}}
{{- $sizes = append $sizes (float64 (include "zookeeper.quantityNumber" $text)) -}}
{{- end -}}
{{- end -}}
{{- if and (eq (len $sizes) 2) (ne (first $sizes) (last $sizes)) -}}
{{- ternary "smaller" "larger" (gt (first $sizes) (last $sizes)) -}}
{{- end -}}
{{- end -}}

{{/*
The largest heap beside which one client fits into a memory limit: 384Mi→162m, 1200Mi→954m. The sizes are those of the
image's fit-heap.sh: 96 MiB and a 32nd of the heap for the member, 16 MiB of page cache, and 80 MiB for the client.
With large znodes, TLS or a backup, the member takes up to 24 MiB more.
The result is at least 48m, because a member needs 32 MiB of its heap
without znodes, and empty if no client fits beside that.
Usage: {{ include "zookeeper.heapBesideClient" . }}
*/}}
{{- define "zookeeper.heapBesideClient" -}}
{{- $mebibytes := int64 (divf (include "zookeeper.quantityNumber" .Values.resources.limits.memory) 1048576) -}}
{{- if ge $mebibytes 242 -}}
{{- max 48 (div (mul (sub $mebibytes 216) 32) 33) -}}m
{{- end -}}
{{- end -}}
