{{- if .Values.crds.enabled }}
{{- /* The definition of profiles stays when groupsByLabel is switched off, because all profiles would go with it. */}}
{{- range $path, $_ := .Files.Glob "files/*.fusebox.dev.yaml" }}
{{- $crd := $.Files.Get $path | fromYaml }}
{{- $labels := include "fusebox.labels" $ | fromYaml }}
{{- $annotations := ternary (dict "helm.sh/resource-policy" "keep") dict $.Values.crds.keep }}
{{- $_ := set $crd "metadata" (merge (dict "labels" $labels "annotations" $annotations) $crd.metadata) }}
---
{{ toYaml $crd }}
{{- end }}
{{- end }}
