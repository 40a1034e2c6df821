{{/*
The settings that a member reads at its start. The pod template has a hash of this text, so a change restarts the pods.
It has the values with a memberKey in their schema. Running members reload the number of servers, so it is not here.
Usage: member.properties: | {{- include "zookeeper.memberProperties" . | nindent 4 }}
*/}}
{{- define "zookeeper.memberProperties" -}}
service={{ include "zookeeper.headlessName" . }}
{{- range .generated.member }}
{{- $value := $.Values }}
{{- range splitList "." .value }}
{{- $value = get $value . }}
{{- end }}
{{- $text := kindIs "slice" $value | ternary (join "," $value) $value | include "zookeeper.scalar" }}
{{- if or .always (ne $text .default) }}
{{ .key }}={{ $text | replace "\\" "\\\\" | replace "\n" "\\n" | replace "\r" "\\r" }}
{{- end }}
{{- end }}
{{- range $key, $value := .Values.extraConfig }}
zooCfg.{{ $key }}={{ include "zookeeper.scalar" $value }}
{{- end }}
{{- end -}}

{{/*
A value of extraConfig in the form of zoo.cfg: true→true, 2000000→2000000, "a b"→a b.
*/}}
{{- define "zookeeper.scalar" -}}
{{- if kindIs "bool" . -}}
{{- . -}}
{{- else -}}
{{- include "zookeeper.quantity" . -}}
{{- end -}}
{{- end -}}

{{/*
The paths that the leader creates, with their ACLs, and the ACL of /. Running members reload this text.
Usage: chroots.properties: | {{- include "zookeeper.chroots" . | nindent 4 }}
  {path: /solr}→/solr=world:anyone:cdrwa
*/}}
{{- define "zookeeper.chroots" -}}
{{- with .Values.auth.rootAcl -}}
/={{ join "; " . }}
{{- end -}}
{{- range $i, $chroot := .Values.chroots -}}
{{- if or $i $.Values.auth.rootAcl }}
{{ end -}}
{{ $chroot.path }}={{ join "; " (default (list "world:anyone:cdrwa") $chroot.acl) }}
{{- end -}}
{{- end -}}

{{/*
Where members look for the claims of another chart before they form an ensemble, as JSON; {} with startEmpty, and with
ephemeral, whose members would wait at each restart of all pods. They look by the release's labels only where zookeeper.problems.earlierData does, because that needs the permission to list all claims.
  {claim: data-myzk-zookeeper-0}, as a dependency→{claim: data-myzk-zookeeper-0, release: myzk}
*/}}
{{- define "zookeeper.claimSearch" -}}
{{- $search := dict -}}
{{- if not (or .Values.startEmpty .Values.ephemeral) -}}
{{- $_ := set $search "claim" (printf "data-%s-0" (include "arkeeper.fullname" .)) -}}
{{- if .derived.mayReplace -}}
{{- $_ := set $search "release" .Release.Name -}}
{{- end -}}
{{- end -}}
{{- toJson $search -}}
{{- end -}}

{{/*
Hash of member.properties, exactly as in the ConfigMap, and of krb5.conf if there is one.
Usage: arkeeper.io/config-checksum: {{ include "zookeeper.configChecksum" . | quote }}
*/}}
{{- define "zookeeper.configChecksum" -}}
{{- printf "%s\n%s" (include "zookeeper.memberProperties" .) (trim .Values.auth.kerberos.krb5Conf) | sha256sum -}}
{{- end -}}
