{{/*
The name on which the objects' names are based: the chart's name, its alias in a parent chart, or nameOverride.
Usage: app.kubernetes.io/name: {{ include "arkeeper.name" . }}
  nothing set→zookeeper, nameOverride=zk→zk
*/}}
{{- define "arkeeper.name" -}}
{{- default .Chart.Name .Values.nameOverride -}}
{{- end -}}

{{/*
Name of the StatefulSet, the client Service, the PodDisruptionBudget and the ConfigMap. It is never truncated, because
two releases with the same truncated name would share their volumes; validate.yaml refuses a name that is too long.
Usage: name: {{ include "arkeeper.fullname" . }}
  release myzk→myzk-zookeeper, release zookeeper→zookeeper, fullnameOverride=coordination→coordination
*/}}
{{- define "arkeeper.fullname" -}}
{{- $name := include "arkeeper.name" . -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride -}}
{{- else if contains $name .Release.Name -}}
{{- .Release.Name -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name $name -}}
{{- end -}}
{{- end -}}

{{/*
Name of the StatefulSet and the PodDisruptionBudget of the voters, or of the observers if the context is theirs.
Usage: name: {{ include "zookeeper.setName" . }}
  release myzk→myzk-zookeeper, its observers→myzk-zookeeper-observer
*/}}
{{- define "zookeeper.setName" -}}
{{- include "arkeeper.fullname" . }}{{ if hasKey . "observer" }}-observer{{ end -}}
{{- end -}}

{{/*
Name of the Service that gives each member its DNS name.
Usage: serviceName: {{ include "zookeeper.headlessName" . }}
  release myzk→myzk-zookeeper-headless
*/}}
{{- define "zookeeper.headlessName" -}}
{{- (.derived).headlessName | default (print (include "arkeeper.fullname" .) "-headless") -}}
{{- end -}}

{{/*
Name of the Service through which members find each other's addresses. Members derive it from their StatefulSet's name.
Usage: name: {{ include "zookeeper.peersName" . }}
  release myzk→myzk-zookeeper-peers
*/}}
{{- define "zookeeper.peersName" -}}
{{- include "arkeeper.fullname" . }}-peers
{{- end -}}

{{/*
Name of the ConfigMap that the leader writes. Members derive it from the name of the voters' StatefulSet.
Usage: name: {{ include "zookeeper.recordName" . }}
  release myzk→myzk-zookeeper-record
*/}}
{{- define "zookeeper.recordName" -}}
{{- include "arkeeper.fullname" . }}-record
{{- end -}}

{{/*
Name of the service account that the pods run as; empty for the namespace's default.
Usage: serviceAccountName: {{ include "arkeeper.serviceAccountName" . }}
  nothing set→myzk-zookeeper, name=a→a, create=false→empty, {create: false, name: a}→a
*/}}
{{- define "arkeeper.serviceAccountName" -}}
{{- if .Values.serviceAccount.name -}}
{{- .Values.serviceAccount.name -}}
{{- else if .Values.serviceAccount.create -}}
{{- include "arkeeper.fullname" . -}}
{{- end -}}
{{- end -}}

{{/*
Full DNS name of the member with an ordinal: a voter, or an observer if the context is theirs.
Usage: {{ include "zookeeper.memberHost" (dict "root" . "ordinal" 0) }}
  ordinal 0→myzk-zookeeper-0.myzk-zookeeper-headless.default.svc.cluster.local
*/}}
{{- define "zookeeper.memberHost" -}}
{{- printf "%s-%d.%s.%s.svc.%s" (include "zookeeper.setName" .root) (int .ordinal) (include "zookeeper.headlessName" .root) .root.Release.Namespace .root.Values.clusterDomain -}}
{{- end -}}

{{/*
A regular expression for the whole names of this ensemble's pods, and of no other ensemble's.
Usage: pod=~{{ include "zookeeper.podPattern" . | quote }}
  release myzk→myzk-zookeeper-[0-9]+, with observers→myzk-zookeeper-(observer-)?[0-9]+
*/}}
{{- define "zookeeper.podPattern" -}}
{{- include "arkeeper.fullname" . }}-{{ if .Values.observers }}(observer-)?{{ end }}[0-9]+
{{- end -}}

{{/*
The connect string that the manual advises: the client Service, six times. Java clients give each attempt to connect the
session timeout divided by the number of addresses. The command's class ClientService has the same number.
Usage: {{ include "arkeeper.serviceConnectString" . }}
  release myzk→myzk-zookeeper.default.svc.cluster.local:2181,myzk-zookeeper.default.svc.cluster.local:2181,…
*/}}
{{- define "arkeeper.serviceConnectString" -}}
{{- $address := printf "%s.%s.svc.%s:%s" (include "arkeeper.fullname" .) .Release.Namespace .Values.clusterDomain (include "zookeeper.clientsPort" .) -}}
{{- repeat 6 (print "," $address) | trimPrefix "," -}}
{{- end -}}

{{/*
Client addresses of all members, for clients that choose a member themselves instead of using the client Service.
Parents put it into their pods, which restart if it changes.
Usage: {{ include "arkeeper.connectString" . }}
  servers=1→myzk-zookeeper-0.myzk-zookeeper-headless.default.svc.cluster.local:2181, observers after the voters
*/}}
{{- define "arkeeper.connectString" -}}
{{- range $ordinal := until (max 1 (include "zookeeper.keptServers" .) | int) -}}
{{- if $ordinal }},{{ end -}}
{{- include "zookeeper.memberHost" (dict "root" $ "ordinal" $ordinal) }}:{{ include "zookeeper.clientsPort" $ }}
{{- end -}}
{{- $observer := set (omit . "observer") "observer" true -}}
{{- range $ordinal := until (int .Values.observers) -}}
,{{ include "zookeeper.memberHost" (dict "root" $observer "ordinal" $ordinal) }}:{{ include "zookeeper.clientsPort" $ }}
{{- end -}}
{{- end -}}

{{/*
Name of the image. With a digest it has no tag, because the container runtime would not check the tag.
Usage: image: {{ include "arkeeper.image" . }}
  nothing set→arkeeper/zookeeper:TAG, registry=harbor:5000→harbor:5000/arkeeper/zookeeper:TAG,
  digest=sha256:9f…→arkeeper/zookeeper@sha256:9f…
*/}}
{{- define "arkeeper.image" -}}
{{- with .Values.image -}}
{{- with .registry }}{{ . }}/{{ end -}}
{{- .repository -}}
{{- if .digest }}@{{ .digest }}{{ else }}:{{ default $.Chart.AppVersion .tag }}{{ end -}}
{{- end -}}
{{- end -}}
