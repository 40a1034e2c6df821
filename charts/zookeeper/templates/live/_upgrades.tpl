{{/*
Changes that Kubernetes would refuse in the middle of an upgrade, after Services and other objects have changed:
immutable fields of objects that are in the cluster. Fields that only the existing object has are ignored, because an
admission webhook or a post-renderer may add them again.
*/}}
{{- define "zookeeper.problems.upgrade" -}}
{{- if include "zookeeper.hasCluster" . -}}
{{- $sets := list . -}}
{{- if .Values.observers -}}
{{- $sets = prepend $sets (set (omit . "observer") "observer" true) -}}
{{- end -}}
{{- range $root := $sets -}}
{{- $wanted := include "zookeeper.finishedSet" $root | fromYaml -}}
{{- $found := include "zookeeper.inCluster" (list $root "apps/v1" "StatefulSet" $wanted.metadata.name) | fromJson -}}
{{- if and $found (not $found.metadata.deletionTimestamp) -}}
{{- include "zookeeper.problems.fixedSet" (dict "wanted" $wanted "found" $found "root" $) -}}
{{- end -}}
{{- end -}}
{{- include "zookeeper.problems.addresses" . -}}
{{- include "zookeeper.problems.removals" . -}}
{{- include "zookeeper.problems.bareQuorum" . -}}
{{- include "zookeeper.problems.otherUser" . -}}
{{- include "zookeeper.problems.unparking" . -}}
{{- include "zookeeper.problems.earlierData" . -}}
{{- include "zookeeper.problems.fixedServices" . -}}
{{- include "zookeeper.problems.fixedOthers" . -}}
{{- include "zookeeper.problems.mixedEnsembles" . -}}
{{- include "zookeeper.problems.appLabel" . -}}
{{- /* The pods of the former name would also count as those of another owner. */ -}}
{{- or (include "zookeeper.problems.renamed" .) (include "zookeeper.problems.selectors" .) -}}
{{- end -}}
{{- end -}}

{{/*
All fields of a StatefulSet are immutable except replicas, template, updateStrategy, minReadySeconds, ordinals,
revisionHistoryLimit and persistentVolumeClaimRetentionPolicy. A StatefulSet of another chart differs in nearly all of
them, so that is one problem. This chart's pods have a checksum of their configuration.
*/}}
{{- define "zookeeper.problems.fixedSet" -}}
{{- $name := .wanted.metadata.name -}}
{{- $labels := default dict .found.metadata.labels -}}
{{- $problems := compact (splitList "\n" (include "zookeeper.fixedFields" .)) -}}
{{- if and $problems (not (dig "spec" "template" "metadata" "annotations" "arkeeper.io/config-checksum" "" .found)) }}
StatefulSet {{ $name }} is of another chart ({{ get $labels "helm.sh/chart" | default (get $labels "chart") | default "unknown" }}) and cannot be upgraded, because {{ range $i, $problem := $problems }}{{ if $i }}, {{ end }}{{ first (splitList "; " $problem) }}{{ end }}, and Kubernetes cannot change that; {{ include "zookeeper.adoptAdvice" (list .root $name) }}
{{- else -}}
{{- range $problems }}
StatefulSet {{ $name }}: {{ . }}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Differences in the immutable fields, one per line: the existing and the new value, then after a semicolon what to do.
*/}}
{{- define "zookeeper.fixedFields" -}}
{{- $wanted := .wanted.spec -}}
{{- $found := .found.spec -}}
{{- $selector := dict -}}
{{- range $key, $value := dig "selector" "matchLabels" dict $wanted -}}
{{- if ne (toString $value) (dig "selector" "matchLabels" $key "" $found) -}}
{{- $_ := set $selector $key $value -}}
{{- end -}}
{{- end -}}
{{- if $selector }}
its selector is {{ include "zookeeper.pairs" (dig "selector" "matchLabels" dict $found) }} and would become {{ include "zookeeper.pairs" (dig "selector" "matchLabels" dict $wanted) }}; keep it, because Kubernetes cannot change it
{{- end -}}
{{- range $field, $default := dict "serviceName" "" "podManagementPolicy" "OrderedReady" -}}
{{- $old := get $found $field | default $default -}}
{{- $new := get $wanted $field | default $default -}}
{{- if ne $old $new }}
its {{ $field }} is {{ default "empty" $old }} and would become {{ default "empty" $new }}; keep it, because Kubernetes cannot change it
{{- end -}}
{{- end -}}
{{- $claims := dict -}}
{{- $names := list -}}
{{- range $found.volumeClaimTemplates -}}
{{- $_ := set $claims .metadata.name . -}}
{{- $names = append $names .metadata.name -}}
{{- end -}}
{{- $wantedNames := list -}}
{{- range $wanted.volumeClaimTemplates -}}
{{- $wantedNames = append $wantedNames .metadata.name -}}
{{- end -}}
{{- if ne (join ", " $names) (join ", " $wantedNames) }}
its volume claims are {{ join ", " $names | default "none" }} and would become {{ join ", " $wantedNames | default "none" }}; keep ephemeral and txnLog.storage as they were, or install another release and migrate the data (docs/migrate.md)
{{- else -}}
{{- range $wanted.volumeClaimTemplates -}}
{{- include "zookeeper.fixedClaim" (dict "wanted" . "found" (get $claims .metadata.name) "root" $.root) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Differences in one volume claim template. The API server adds volumeMode and writes quantities in its own form.
*/}}
{{- define "zookeeper.fixedClaim" -}}
{{- $name := .wanted.metadata.name -}}
{{- $old := .found.spec -}}
{{- $new := .wanted.spec -}}
{{- $value := get (dict "datadir" "storage" "txnlog" "txnLog.storage") $name | default "the size" -}}
{{- $oldSize := dig "resources" "requests" "storage" "0" $old -}}
{{- $newSize := dig "resources" "requests" "storage" "0" $new -}}
{{- with include "zookeeper.sizeChange" (list $oldSize $newSize) }}
its volume claim {{ $name }} requests {{ $oldSize }} and would request {{ $newSize }}; {{ if eq . "smaller" -}}
keep {{ $value }} at {{ $oldSize }}, because volumes cannot shrink
{{- else if and $.root.Chart.IsRoot (ne $value "the size") -}}
Helm cannot change that: run 'arkeeper upgrade {{ $.root.Release.Name }} -n {{ $.root.Release.Namespace }} --set {{ $value }}={{ $newSize }}' first, which enlarges the volumes without a restart
{{- else -}}
keep {{ $value }} at {{ $oldSize }}, and enlarge each claim instead if the storage class allows it ('kubectl edit pvc')
{{- end -}}
{{- end -}}
{{- if ne (pick $old "storageClassName" | toJson) (pick $new "storageClassName" | toJson) }}
its volume claim {{ $name }} has {{ include "zookeeper.classInWords" $old }} and would have {{ include "zookeeper.classInWords" $new }}; keep the class, or install another release and migrate the data (docs/migrate.md)
{{- end -}}
{{- $further := list -}}
{{- range $field := concat (keys $old) (keys $new) | uniq | sortAlpha -}}
{{- if not (has $field (list "resources" "storageClassName")) -}}
{{- $default := ternary "Filesystem" "" (eq $field "volumeMode") -}}
{{- if ne (get $old $field | default $default | toJson) (get $new $field | default $default | toJson) -}}
{{- $further = append $further $field -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- range $kind := list "labels" "annotations" -}}
{{- range $key, $label := default dict (get $.wanted.metadata $kind) -}}
{{- if ne (toString $label) (dig "metadata" $kind $key "" $.found | toString) -}}
{{- $further = append $further (printf "%s %s" $kind $key) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if $further }}
its volume claim {{ $name }} would have other {{ join ", " $further }}; keep them, because Kubernetes cannot change them
{{- end -}}
{{- end -}}

{{- define "zookeeper.classInWords" -}}
{{- if hasKey . "storageClassName" }}the storage class {{ .storageClassName | default "\"\"" }}{{ else }}the cluster's default storage class{{ end -}}
{{- end -}}

{{/*
A Service keeps its cluster IP, or None, as long as it exists. A Service of the type LoadBalancer keeps its class.
*/}}
{{- define "zookeeper.problems.fixedServices" -}}
{{- $services := list
      (include "zookeeper.merged" (list . "clientService" (include "zookeeper.clientService" .)) | fromYaml)
      (include "zookeeper.merged" (list . "headlessService" (include "zookeeper.headlessService" .)) | fromYaml) -}}
{{- if .Values.peersService.enabled -}}
{{- $services = append $services (include "zookeeper.merged" (list . "peersService" (include "zookeeper.peersService" .)) | fromYaml) -}}
{{- end -}}
{{- if .Values.externalAccess.type -}}
{{- range $ordinal := until (int .Values.servers) -}}
{{- $services = append $services (include "zookeeper.merged" (list $ "externalService" (include "zookeeper.externalService" (dict "root" $ "ordinal" $ordinal))) | fromYaml) -}}
{{- end -}}
{{- end -}}
{{- range $service := $services -}}
{{- $name := $service.metadata.name -}}
{{- $wanted := $service.spec -}}
{{- $found := dig "spec" dict (include "zookeeper.inCluster" (list $ "v1" "Service" $name) | fromJson) -}}
{{- $address := default "" $found.clusterIP -}}
{{- $class := default "none" $found.loadBalancerClass -}}
{{- if and $address $wanted.clusterIP (ne $address $wanted.clusterIP) }}
Service {{ $name }} has the cluster IP {{ $address }}, expected {{ $wanted.clusterIP }}, and Kubernetes cannot change it; delete the Service before you upgrade ('kubectl -n {{ $.Release.Namespace }} delete service {{ $name }}'), or install the release with another name
{{- else if and (eq $address "None") (has $wanted.type (list "NodePort" "LoadBalancer")) }}
Service {{ $name }} has no cluster IP (clusterIP: None), expected one for the type {{ $wanted.type }}, and Kubernetes cannot add it; delete the Service before you upgrade ('kubectl -n {{ $.Release.Namespace }} delete service {{ $name }}'), or keep the type ClusterIP
{{- end -}}
{{- if and $wanted.loadBalancerClass (eq $found.type "LoadBalancer") (eq $wanted.type "LoadBalancer") (ne $class $wanted.loadBalancerClass) }}
Service {{ $name }} has the load balancer class {{ $class }}, expected {{ $wanted.loadBalancerClass }}, and Kubernetes cannot change it; keep loadBalancerClass, or upgrade to the type NodePort first
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
The role of a RoleBinding, the type of a Secret, and the data of an immutable ConfigMap cannot change.
*/}}
{{- define "zookeeper.problems.fixedOthers" -}}
{{- if .Values.rbac.create -}}
{{- $binding := include "zookeeper.merged" (list . "roleBinding" (include "zookeeper.roleBinding" .)) | fromYaml -}}
{{- $name := $binding.metadata.name -}}
{{- with dig "roleRef" dict (include "zookeeper.inCluster" (list . "rbac.authorization.k8s.io/v1" "RoleBinding" $name) | fromJson) -}}
{{- if or (ne .kind $binding.roleRef.kind) (ne .name $binding.roleRef.name) }}
RoleBinding {{ $name }} refers to {{ .kind }} {{ .name }}, expected {{ $binding.roleRef.kind }} {{ $binding.roleRef.name }}, and Kubernetes cannot change it; delete it before you upgrade ('kubectl -n {{ $.Release.Namespace }} delete rolebinding {{ $name }}')
{{- end -}}
{{- end -}}
{{- end -}}
{{- if and .Values.tls.enabled (eq (include "zookeeper.tlsSource" .) "selfSigned") -}}
{{- range $suffix := list "tls" "tls-client" "tls-ca" -}}
{{- $name := printf "%s-%s" (include "arkeeper.fullname" $) $suffix -}}
{{- $type := dig "type" "" (include "zookeeper.inCluster" (list $ "v1" "Secret" $name) | fromJson) -}}
{{- if and $type (ne $type "kubernetes.io/tls") }}
Secret {{ $name }} has the type {{ $type }}, expected kubernetes.io/tls, and Kubernetes cannot change it; delete it if nothing else needs it ('kubectl -n {{ $.Release.Namespace }} delete secret {{ $name }}'), or set tls.existingSecret
{{- end -}}
{{- end -}}
{{- end -}}
{{- $config := include "zookeeper.merged" (list . "configMap" (include "zookeeper.configMap" .)) | fromYaml -}}
{{- $found := include "zookeeper.inCluster" (list . "v1" "ConfigMap" $config.metadata.name) | fromJson -}}
{{- if and $found.immutable (ne (toJson $found.data) (toJson $config.data)) }}
ConfigMap {{ $config.metadata.name }} is immutable, but the upgrade changes its data; delete it before you upgrade ('kubectl -n {{ $.Release.Namespace }} delete configmap {{ $config.metadata.name }}')
{{- end -}}
{{- end -}}
