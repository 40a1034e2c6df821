{{/*
Problems with the values of `auth`.
*/}}
{{- define "zookeeper.problems.auth" -}}
{{- $auth := .Values.auth -}}
{{- $schemes := splitList " " (include "zookeeper.authSchemes" .) -}}
{{- if and $auth.users.existingSecret $auth.kerberos.keytabSecret }}
auth.users.existingSecret and auth.kerberos.keytabSecret are both set, expected one of them, because ZooKeeper supports only one of DIGEST-MD5 and Kerberos; remove one of them
{{- end -}}
{{- if and $auth.required (not (include "zookeeper.authSchemes" .)) }}
auth.required is true, but clients have no way to authenticate; set applications, auth.users.existingSecret, auth.kerberos.keytabSecret, or tls.enabled with tls.clientAuth need or want
{{- end -}}
{{- $required := dict "keytabSecret" $auth.kerberos.keytabSecret "principal" $auth.kerberos.principal "krb5Conf" $auth.kerberos.krb5Conf -}}
{{- if or $auth.kerberos.keytabSecret $auth.kerberos.principal $auth.kerberos.krb5Conf -}}
{{- range $name, $value := $required -}}
{{- if not $value }}
auth.kerberos.{{ $name }} is empty, but other values of auth.kerberos are set; set it, or remove the others
{{- end -}}
{{- end -}}
{{- end -}}
{{- if and $auth.kerberos.principal (not (regexMatch "^[^/@ ]+/[^/@ ]+@[^/@ ]+$" $auth.kerberos.principal)) }}
auth.kerberos.principal is {{ $auth.kerberos.principal }}, expected SERVICE/HOST@REALM, such as zookeeper/_HOST@EXAMPLE.COM; correct it
{{- end -}}
{{- if not (has (toString $auth.quorum.mode) (list "accept" "offer" "require")) }}
auth.quorum.mode is {{ default "empty" (toString $auth.quorum.mode) }}, expected accept, offer or require; set it to one of them
{{- end -}}
{{- if and $auth.quorum.existingSecret (not $auth.quorum.user) }}
auth.quorum.user is empty, expected a key of the Secret in auth.quorum.existingSecret, such as member; set it
{{- end -}}
{{- if and $auth.quorum.existingSecret (eq $auth.quorum.existingSecret $auth.users.existingSecret) }}
auth.quorum.existingSecret and auth.users.existingSecret are both {{ $auth.quorum.existingSecret }}, expected two Secrets, because a user's password would also work for a member; create another one
{{- end -}}
{{- range $i, $entry := $auth.rootAcl -}}
{{- $scheme := first (splitList ":" $entry) -}}
{{- if and (has $scheme (list "sasl" "x509")) (not (has $scheme $schemes)) }}
auth.rootAcl[{{ $i }}] is {{ $entry }}, but clients have no way to authenticate with {{ $scheme }}; {{ ternary "set auth.users.existingSecret or auth.kerberos.keytabSecret" "set tls.enabled with tls.clientAuth need or want" (eq $scheme "sasl") }}, or remove it
{{- end -}}
{{- end -}}
{{- if and $auth.kerberos.keytabSecret (ne (toString (get .Values.extraConfig "kerberos.removeRealmFromPrincipal")) "true") -}}
{{- include "zookeeper.problems.realms" (dict "path" "auth.rootAcl" "acl" $auth.rootAcl) -}}
{{- range $i, $chroot := .Values.chroots -}}
{{- include "zookeeper.problems.realms" (dict "path" (printf "chroots[%d].acl" $i) "acl" (default list $chroot.acl)) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
ACL entries without a realm, which match no Kerberos client. Takes the path of the value and the acl.
*/}}
{{- define "zookeeper.problems.realms" -}}
{{- $path := .path -}}
{{- range $i, $entry := .acl -}}
{{- $parts := splitList ":" $entry -}}
{{- if and (eq (first $parts) "sasl") (not (contains "@" $entry)) }}
{{ $path }}[{{ $i }}] is {{ $entry }}, expected sasl:NAME@REALM, because names from Kerberos include the realm; add the realm
{{- end -}}
{{- end -}}
{{- end -}}
