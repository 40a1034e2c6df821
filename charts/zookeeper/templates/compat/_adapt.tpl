{{/*
Keys that both this chart and Bitnami's have, with values that only Bitnami's accepts. They are adapted only among other
values of that chart; alone they are refused, as each mistake is. This runs after the values were read, so they have their types.
*/}}
{{- define "zookeeper.adapt" -}}
{{- $values := .Values -}}
{{- include "zookeeper.adapt.memory" . -}}
{{- include "zookeeper.adapt.budget" . -}}
{{- $requests := $values.resources.requests -}}
{{- with $values.resources.limits.cpu -}}
{{- if and $requests.cpu (lt (float64 (include "zookeeper.quantityNumber" .)) (float64 (include "zookeeper.quantityNumber" $requests.cpu))) -}}
{{- include "zookeeper.adapt.set" (list $ $requests "resources.requests.cpu" . "a request cannot exceed its limit") -}}
{{- end -}}
{{- end -}}
{{- if and (lt (int $values.initTicks) (int $values.syncTicks)) (or .translation.sources.initTicks .translation.sources.syncTicks) -}}
{{- include "zookeeper.adapt.set" (list . $values "initTicks" $values.syncTicks "it cannot be below syncTicks") -}}
{{- end -}}
{{- if and $values.antiAffinity (hasKey $values.affinity "podAntiAffinity") -}}
{{- include "zookeeper.adapt.set" (list . $values "antiAffinity" "" "affinity.podAntiAffinity replaces it") -}}
{{- end -}}
{{- if and $values.rbac.create (not (include "arkeeper.serviceAccountName" .)) -}}
{{- include "zookeeper.adapt.set" (list . $values.rbac "rbac.create" false "members have no service account of their own") -}}
{{- end -}}
{{- $unused := dict "ClusterIP" (list "externalTrafficPolicy" "nodePort" "loadBalancerSourceRanges") "NodePort" (list "loadBalancerSourceRanges") "LoadBalancer" list -}}
{{- range $key := get $unused $values.service.type -}}
{{- if get $values.service $key -}}
{{- $_ := set $values.service $key (get $.generated.defaults.service $key) -}}
{{- include "zookeeper.translate.ignore" (list (dict "root" $ "path" (print "service." $key)) (print "service.type is " $values.service.type)) -}}
{{- end -}}
{{- end -}}
{{- range $label, $_ := fromYaml (include "arkeeper.labels" .) -}}
{{- include "zookeeper.adapt.dropLabel" (list $ $label) -}}
{{- end -}}
{{- /* Bitnami's Service stays on 2181 if only the pods get another port. */ -}}
{{- if and (hasPrefix "containerPort" (get .translation.sources "clientPort")) (ne (int $values.clientPort) 2181) (not (include "zookeeper.translate.given" (list . "service.ports.client"))) -}}
{{- $_ := set .derived.servicePorts "2181" "clientPort" -}}
{{- end -}}
{{- range $key, $theirs := dict "servers" 1 "heap" "1024m" "storage" "8Gi" "antiAffinity" "soft" -}}
{{- if and (not (hasKey $.translation.sources $key)) (eq (toString (get $values $key)) (toString (get $.generated.defaults $key))) -}}
{{- $_ := set $.translation "lines" (append $.translation.lines (printf "default: %s=%v (Bitnami's is %v)" $key (get $values $key) $theirs)) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Takes a label that the chart sets itself out of the values.
*/}}
{{- define "zookeeper.adapt.dropLabel" -}}
{{- $values := (first .).Values -}}
{{- range list $values.podLabels $values.service.labels $values.headlessService.labels $values.serviceMonitor.labels $values.prometheusRule.labels -}}
{{- if hasKey . (last $) -}}
{{- $_ := unset . (last $) -}}
{{- include "zookeeper.translate.ignore" (list (dict "root" (first $) "path" (print "label " (last $))) "the chart sets it") -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Usage: {{ include "zookeeper.adapt.set" (list ROOT SECTION PATH VALUE REASON) }}
*/}}
{{- define "zookeeper.adapt.set" -}}
{{- $t := (first .).translation -}}
{{- $key := last (splitList "." (index . 2)) -}}
{{- if ne (toString (get (index . 1) $key)) (toString (index . 3)) -}}
{{- $_ := set (index . 1) $key (index . 3) -}}
{{- $_ := set $t "lines" (append $t.lines (printf "adapted: %s=%s (%s)" (index . 2) (include "zookeeper.shown" (index . 3)) (last .))) -}}
{{- end -}}
{{- end -}}

{{/*
Bitnami's chart allows a heap above the pod's memory, and its defaults are such. Here the heap shrinks to fit a limit or a
preset, and the request grows to hold the heap. A `heap` other than the default stays.
*/}}
{{- define "zookeeper.adapt.memory" -}}
{{- $values := .Values -}}
{{- $sources := .translation.sources -}}
{{- $requests := $values.resources.requests -}}
{{- $limit := $values.resources.limits.memory -}}
{{- $ofPreset := hasKey $sources "resources.requests.memory" -}}
{{- $noHeap := and (not $sources.heap) (eq $values.heap .generated.defaults.heap) -}}
{{- $noRequest := and (not $ofPreset) (eq (toString $requests.memory) .generated.defaults.resources.requests.memory) -}}
{{- $heap := $values.heap -}}
{{- if and $noHeap (or (include "zookeeper.heapFills" (list $heap $requests.memory)) (include "zookeeper.heapFills" (list $heap $limit))) -}}
{{- $heap = "1024m" -}}{{- /* the default of heapSize */ -}}
{{- end -}}
{{- $most := ternary $requests.memory $limit (and $noHeap $ofPreset) -}}
{{- if and (or $noHeap $sources.heap) (include "zookeeper.heapFills" (list $heap $most)) -}}
{{- $mebibytes := int64 (divf (include "zookeeper.quantityNumber" $most) 1048576) -}}
{{- $heap = printf "%dm" (max 32 (div $mebibytes 2) (sub $mebibytes 1024)) -}}
{{- end -}}
{{- if and $limit (or $noHeap (ne $heap $values.heap)) -}}
{{- $heap = include "zookeeper.adapt.roomForClient" (list . $heap) -}}
{{- end -}}
{{- include "zookeeper.adapt.set" (list . $values "heap" $heap "the heap must fit into the pod's memory") -}}
{{- $request := $requests.memory -}}
{{- if or (include "zookeeper.heapFills" (list $heap $request)) (and $noRequest $sources.heap (not $limit)) -}}
{{- $request = include "zookeeper.memoryForHeap" $heap -}}
{{- end -}}
{{- if and $limit (gt (float64 (include "zookeeper.quantityNumber" $request)) (float64 (include "zookeeper.quantityNumber" $limit))) -}}
{{- $request = $limit -}}
{{- end -}}
{{- include "zookeeper.adapt.set" (list . $requests "resources.requests.memory" $request (printf "room for a heap of %s and the JVM" $heap)) -}}
{{- end -}}

{{/*
Lowers a heap that the chart has chosen, so that one client fits into the limit too. The znodes of a running release may
need its heap, so this never goes below that, and changes nothing in a rendering that cannot see the StatefulSet of a
release that may run.
Usage: {{ include "zookeeper.adapt.roomForClient" (list . HEAP) }}
*/}}
{{- define "zookeeper.adapt.roomForClient" -}}
{{- $heap := last . -}}
{{- $lower := include "zookeeper.heapBesideClient" (first .) -}}
{{- if and $lower (include "zookeeper.isSmallerHeap" (list $lower $heap)) -}}
{{- $running := include "zookeeper.runningSet" (first .) | fromJson -}}
{{- range include "zookeeper.memberOf" (dig "spec" "template" dict $running) | fromJson | dig "args" list -}}
{{- if and (regexMatch "^-Xmx[0-9]+[kKmMgG]$" .) (include "zookeeper.isSmallerHeap" (list $lower (trimPrefix "-Xmx" .))) -}}
{{- $lower = trimPrefix "-Xmx" . -}}
{{- end -}}
{{- end -}}
{{- if and (include "zookeeper.isSmallerHeap" (list $lower $heap)) (or $running (and (not (include "zookeeper.isUpgrade" (first .))) (include "zookeeper.seesCluster" (first .)))) -}}
{{- $heap = $lower -}}
{{- end -}}
{{- end -}}
{{- $heap -}}
{{- end -}}

{{/*
(512m, 1G)→true, (1G, 1024m)→nothing.
*/}}
{{- define "zookeeper.isSmallerHeap" -}}
{{- if lt (float64 (include "zookeeper.heapBytes" (first .))) (float64 (include "zookeeper.heapBytes" (last .))) -}}
true
{{- end -}}
{{- end -}}

{{/*
Whether a heap leaves no room in this much memory: (2G, 2Gi)→true, (2G, 3Gi) and (2G, null)→nothing.
*/}}
{{- define "zookeeper.heapFills" -}}
{{- if and (last .) (ge (float64 (include "zookeeper.heapBytes" (first .))) (float64 (include "zookeeper.quantityNumber" (last .)))) -}}
true
{{- end -}}
{{- end -}}

{{/*
A budget as a number or a percentage, which Kubernetes rounds up. The default replaces one that risks the majority.
*/}}
{{- define "zookeeper.adapt.budget" -}}
{{- $servers := int64 .Values.servers -}}
{{- range $path, $text := .translation.budgets -}}
{{- $from := dict "root" $ "path" $path -}}
{{- $pods := int64 (atoi (trimSuffix "%" $text)) -}}
{{- if hasSuffix "%" $text -}}
{{- $pods = div (add (mul $pods $servers) 99) 100 -}}
{{- end -}}
{{- $least := ternary $pods (sub $servers $pods) (hasSuffix "minAvailable" $path) -}}
{{- if and (lt $least $servers) (ge $least (min (sub $servers 1) (include "zookeeper.majority" $))) -}}
{{- include "zookeeper.translate.put" (list $from "minAvailable" $least) -}}
{{- else -}}
{{- include "zookeeper.translate.ignore" (list $from "a budget must keep a majority and allow a drain") -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Members run only from Arkeeper's image, so the name of Bitnami's image or of a copy is dropped. A private registry stays,
unless the chart knows where its image was pushed.
*/}}
{{- define "zookeeper.adapt.image" -}}
{{- $image := ternary .Values.image dict (kindIs "map" .Values.image) -}}
{{- $defaults := .generated.defaults.image -}}
{{- $repository := toString $image.repository -}}
{{- $tag := toString $image.tag -}}
{{- $isBitnami := or (regexMatch "(^|/)(bitnami[a-z]*|signoz)[/-]zookeeper$" $repository) (regexMatch "^[0-9.]+-(debian|ol|photon)-[0-9]+" $tag) -}}
{{- $isStock := and .translation.isForeign (or (regexMatch "^3[.][0-9]+([.][0-9]+)?(@sha256:.*)?$" $tag) (regexMatch "^(docker.io/)?library/zookeeper$|k8szk$" $repository)) -}}
{{- if or $isBitnami $isStock -}}
{{- $keys := list "tag" "digest" -}}
{{- if not (hasSuffix $defaults.repository $repository) -}}
{{- $keys = prepend $keys "repository" -}}
{{- end -}}
{{- if or (.Files.Get "files/registry.yaml") (regexMatch "(docker.io|quay.io|ghcr.io|public.ecr.aws)$" (toString $image.registry)) -}}
{{- $keys = prepend $keys "registry" -}}
{{- end -}}
{{- range $key := $keys -}}
{{- if get $image $key -}}
{{- $_ := set $image $key (get $defaults $key) -}}
{{- include "zookeeper.translate.ignore" (list (dict "root" $ "path" (print "image." $key)) "members run only from Arkeeper's image") -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
OpenShift chooses the user and groups of pods, so the chart leaves them out there, unless Bitnami's global value disables
that. A release whose running pods have a user can still ignore that (_still_ignored.tpl).
*/}}
{{- define "zookeeper.adapt.openShift" -}}
{{- $mode := include "zookeeper.translate.given" (list . "global.compatibility.openshift.adaptSecurityContext") | lower | default "auto" -}}
{{- if or (eq $mode "force") (and (ne $mode "disabled") (include "zookeeper.isOpenShift" .)) -}}
{{- $running := include "zookeeper.runningSet" . | fromJson | dig "spec" "template" "spec" "securityContext" dict -}}
{{- $hasIds := false -}}
{{- range $id, $_ := .derived.ids -}}
{{- $hasIds = or $hasIds (and (hasKey $running $id) (not (include "zookeeper.translate.given" (list $ (print "merge.pod.spec.securityContext." $id))))) -}}
{{- end -}}
{{- if not (and $hasIds (include "zookeeper.isStillIgnored" (list . "OpenShift" $mode))) -}}
{{- $_ := set .derived "ids" dict -}}
{{- end -}}
{{- end -}}
{{- end -}}
