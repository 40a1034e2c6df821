{{- include "zookeeper.prepareValues" . }}
{{- /*
Renders no object. Refuses invalid names and values, and values that do not work together. Lists all problems at once.
*/ -}}
{{- $problems := uniq (compact (splitList "\n" (include "zookeeper.withSources" (list . (include "zookeeper.problems" .))))) -}}
{{- if $problems -}}
{{- $message := first $problems -}}
{{- if gt (len $problems) 1 -}}
{{- $message = printf "%d problems:\n- %s" (len $problems) (join "\n- " $problems) -}}
{{- end -}}
{{- fail $message -}}
{{- /*
`helm lint` only logs a call of `fail`. It does fail at a YAML alias without an anchor, and prints the alias, which can have
letters, digits and hyphens. So the alias is the message.
*/ -}}
*{{ regexReplaceAll "[^a-zA-Z0-9]+" $message "-" }}
{{- end -}}
