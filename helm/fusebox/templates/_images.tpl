{{/* An image reference. The argument is (dict "image" VALUES "root" $). */}}
{{- define "fusebox.image" -}}
{{- $tag := .image.tag }}
{{- /* Helm reads a number in a values file as a float, and would print 20261226 as 2.0261226e+07. */}}
{{- if has (kindOf $tag) (list "float64" "int64" "int") }}{{ $tag = toString (int64 $tag) }}{{ end }}
{{- with .image.registry }}{{ trimSuffix "/" . }}/{{ end }}{{ .image.repository }}
{{- if .image.digest }}@{{ .image.digest }}{{ else }}:{{ $tag | default .root.Chart.AppVersion }}{{ end }}
{{- end }}

{{/*
Not empty if the image values still have a default name, with no registry and no digest. A pull would look such a name
up on Docker Hub, where this project publishes nothing.
*/}}
{{- define "fusebox.hasDefaultName" -}}
{{- if and (has .repository (list "fusebox/operator" "fusebox/agent")) (not .registry) (not .digest) }}true{{ end }}
{{- end }}

{{/* The pull policy for the image values. */}}
{{- define "fusebox.pullPolicy" -}}
{{ .pullPolicy | default (ternary "IfNotPresent" "Never" (empty (include "fusebox.hasDefaultName" .))) }}
{{- end }}
