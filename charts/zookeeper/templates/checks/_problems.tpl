{{/*
All problems with the values and names, one sentence per line: what was found, what is expected, what to do.
Usage: compact (splitList "\n" (include "zookeeper.problems" .))
*/}}
{{- define "zookeeper.problems" -}}
{{- join "\n" .translation.problems }}
{{- .valueProblems }}
{{- include "zookeeper.problems.disruption" . }}
{{- include "zookeeper.problems.parking" . }}
{{- include "zookeeper.problems.memory" . }}
{{- include "zookeeper.problems.limits" . }}
{{- include "zookeeper.problems.ports" . }}
{{- include "zookeeper.problems.tls" . }}
{{- include "zookeeper.problems.tlsAuthority" . }}
{{- include "zookeeper.problems.auth" . }}
{{- include "zookeeper.problems.applications" . }}
{{- include "zookeeper.problems.backup" . }}
{{- include "zookeeper.problems.timing" . }}
{{- include "zookeeper.problems.requests" . }}
{{- include "zookeeper.problems.names" . }}
{{- include "zookeeper.problems.extraConfig" . }}
{{- include "zookeeper.problems.numbers" . }}
{{- include "zookeeper.problems.chroots" . }}
{{- include "zookeeper.problems.image" . }}
{{- include "zookeeper.problems.storage" . }}
{{- include "zookeeper.problems.claimRetention" . }}
{{- include "zookeeper.problems.affinity" . }}
{{- include "zookeeper.problems.labels" . }}
{{- include "zookeeper.problems.extras" . }}
{{- include "zookeeper.problems.extraObjects" . }}
{{- include "zookeeper.problems.collector" . }}
{{- include "zookeeper.problems.services" . }}
{{- include "zookeeper.problems.permissions" . }}
{{- include "zookeeper.problems.monitors" . }}
{{- include "zookeeper.problems.alerts" . }}
{{- include "zookeeper.problems.partition" . }}
{{- include "zookeeper.problems.oldVersions" . }}
{{- include "zookeeper.problems.upgrade" . }}
{{- end -}}

{{/*
A budget that allows the loss of the majority, or no disruption at all. The valid interval is [(servers/2)+1,
servers-1]: 3→[2, 2], 5→[3, 4], 7→[4, 6]. A drain always stops a single member, so 1→[0, 0].
*/}}
{{- define "zookeeper.problems.disruption" -}}
{{- $most := sub (int64 .Values.servers) 1 -}}
{{- $least := min $most (int64 (include "zookeeper.majority" .)) -}}
{{- $found := int64 (include "zookeeper.minAvailable" .) -}}
{{- if and (not (include "zookeeper.isParked" .)) (or (lt $found $least) (gt $found $most)) }}
minAvailable is {{ $found }}, expected {{ if eq $least $most }}{{ $most }}{{ else }}{{ $least }} to {{ $most }}{{ end }} (the interval for servers={{ .Values.servers }} is [{{ $least }}, {{ $most }}]); set it to {{ $most }} or leave it out
{{- end -}}
{{- end -}}

{{/*
A request below the heap, and a limit that leaves no room besides it. The units differ: heap=2G is 2Gi, which is more than
memory=2G.
*/}}
{{- define "zookeeper.problems.memory" -}}
{{- $heap := .Values.heap -}}
{{- $heapBytes := float64 (include "zookeeper.heapBytes" $heap) -}}
{{- range $bound := list "requests" "limits" -}}
{{- with dig $bound "memory" "" $.Values.resources -}}
{{- $bytes := float64 (include "zookeeper.quantityNumber" .) -}}
{{- if or (lt $bytes $heapBytes) (and (eq $bytes $heapBytes) (eq $bound "limits")) }}
resources.{{ $bound }}.memory is {{ include "zookeeper.quantity" . }}, expected {{ ternary "more than" "at least" (eq $bound "limits") }} heap ({{ $heap }}, which is {{ int64 $heapBytes }} bytes); set it to {{ include "zookeeper.memoryForHeap" $heap }} or lower heap
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Limits below their requests, which the API server rejects.
*/}}
{{- define "zookeeper.problems.limits" -}}
{{- range $path, $resources := dict "resources" .Values.resources "test.resources" .Values.test.resources -}}
{{- range $name := list "cpu" "memory" "ephemeral-storage" -}}
{{- $request := dig "requests" $name nil $resources -}}
{{- $limit := dig "limits" $name nil $resources -}}
{{- if and (not (kindIs "invalid" $request)) (not (kindIs "invalid" $limit)) -}}
{{- if lt (float64 (include "zookeeper.quantityNumber" $limit)) (float64 (include "zookeeper.quantityNumber" $request)) }}
{{ $path }}.limits.{{ $name }} is {{ include "zookeeper.quantity" $limit }}, expected at least {{ $path }}.requests.{{ $name }} ({{ include "zookeeper.quantity" $request }}); raise the limit or lower the request
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Ports of a member with the same number.
*/}}
{{- define "zookeeper.problems.ports" -}}
{{- $namesByPort := dict -}}
{{- range $name := list "clientPort" "serverPort" "leaderElectionPort" "httpPort" "controlPort" -}}
{{- $port := toString (int64 (index $.Values $name)) -}}
{{- $_ := set $namesByPort $port (append (default list (get $namesByPort $port)) $name) -}}
{{- end -}}
{{- range $port, $names := $namesByPort -}}
{{- if gt (len $names) 1 }}
{{ join ", " (initial $names) }} and {{ last $names }} are {{ if eq (len $names) 2 }}both{{ else }}all{{ end }} {{ $port }}, expected five different ports; change all but one of them
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Less time to join than to fall behind: the leader would disconnect members that still load its snapshot.
*/}}
{{- define "zookeeper.problems.timing" -}}
{{- if lt (int64 .Values.initTicks) (int64 .Values.syncTicks) }}
initTicks is {{ .Values.initTicks }}, expected at least syncTicks ({{ .Values.syncTicks }}); set it to {{ .Values.syncTicks }} or more, the default is 10
{{- end -}}
{{- end -}}

{{/*
Less memory for all large requests than for the largest one.
*/}}
{{- define "zookeeper.problems.requests" -}}
{{- if lt (int64 .Values.limits.largeRequestBytes) (int64 .Values.limits.requestBytes) }}
limits.largeRequestBytes is {{ int64 .Values.limits.largeRequestBytes }}, expected at least limits.requestBytes ({{ int64 .Values.limits.requestBytes }}); raise it or lower limits.requestBytes
{{- end -}}
{{- end -}}

{{/*
Names that come from the release and the namespace. Services have the StatefulSet's name, so it must be a DNS label that
begins with a letter. It can have 52 characters, because Kubernetes labels each pod with that name, a hyphen and a hash
of 10 characters, and a label's value has at most 63.
*/}}
{{- define "zookeeper.problems.names" -}}
{{- $name := include "arkeeper.fullname" . -}}
{{- $observer := set (omit . "observer") "observer" true -}}
{{- $observers := include "zookeeper.setName" $observer -}}
{{- if and .Values.observers (le (len $name) 52) (gt (len $observers) 52) }}
the observers' StatefulSet's name {{ $observers }} has {{ len $observers }} characters, expected at most 52, so that Kubernetes can add a revision hash; choose a shorter release name or set fullnameOverride
{{- end -}}
{{- if gt (len $name) 52 }}
the StatefulSet's name {{ $name }} has {{ len $name }} characters, expected at most 52, so that Kubernetes can add a revision hash; choose a shorter release name or set fullnameOverride
{{- end -}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]*[a-z0-9])?$" $name) }}
the StatefulSet's name {{ $name }} is not a DNS label, expected a letter first, then lower-case letters, digits and hyphens; choose another release name or set fullnameOverride
{{- end -}}
{{- $namespace := .Release.Namespace -}}
{{- if or (gt (len $namespace) 63) (not (regexMatch "^([a-z0-9]([-a-z0-9]*[a-z0-9])?)?$" $namespace)) }}
the namespace {{ $namespace }} is not a DNS label, expected at most 63 lower-case letters, digits and hyphens; choose another namespace
{{- end -}}
{{- $host := include "zookeeper.memberHost" (dict "root" . "ordinal" (sub (int64 .Values.servers) 1)) -}}
{{- if .Values.observers -}}
{{- $host = include "zookeeper.memberHost" (dict "root" $observer "ordinal" (sub (int64 .Values.observers) 1)) -}}
{{- end -}}
{{- if gt (len $host) 253 }}
the member's host name {{ $host }} has {{ len $host }} characters, expected at most 253; choose a shorter release name or namespace, or set fullnameOverride
{{- end -}}
{{- end -}}

{{/*
A cluster that would keep the claims without saying so.
*/}}
{{- define "zookeeper.problems.claimRetention" -}}
{{- if not (or .Values.ephemeral (include "zookeeper.hasClaimRetention" .)) -}}
{{- range $when, $policy := .Values.claimRetention -}}
{{- if eq $policy "Delete" }}
claimRetention.{{ $when }} is Delete, which needs Kubernetes 1.27, and this is {{ include "zookeeper.kubernetesVersion" $ }}; set it to Retain, and delete the claims yourself
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Parking that would delete the data, or strand an adoption.
*/}}
{{- define "zookeeper.problems.parking" -}}
{{- if include "zookeeper.isParked" . -}}
{{- if .Values.ephemeral }}
servers is 0 with ephemeral=true, which would delete all data; keep the members running, or uninstall the release
{{- else if eq .Values.claimRetention.whenScaled "Delete" }}
servers is 0 with claimRetention.whenScaled=Delete, which would delete all volumes; set it to Retain
{{- else if .Values.adopt }}
servers is 0 with adopt=true, but an adoption needs running members; set servers to 1 or more
{{- end -}}
{{- end -}}
{{- end -}}
