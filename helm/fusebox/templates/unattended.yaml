{{- /* The rights over pods for unattended.namespaces. admission.yaml limits them, and nodes.yaml has the right over nodes. */}}
{{- range (.Values.unattended).namespaces }}
{{- if not $.Values.nodeFacts.enabled }}
{{- fail "unattended.namespaces needs nodeFacts.enabled=true, because the operator replaces no pod without reading its node" }}
{{- end }}
{{- if and $.Values.watchNamespaces (not (has . $.Values.watchNamespaces)) }}
{{- fail (printf "unattended.namespaces names %s, which the operator does not watch: add it to watchNamespaces" .) }}
{{- end }}
{{- if not ($.Values.podActions).enabled }}
{{- /* Helm would fail half way. Without a cluster, as in helm template, lookup finds nothing. */}}
{{- $mayBeCreated := or (eq . $.Release.Namespace) $.Values.extraObjects (not $.Chart.IsRoot) }}
{{- if and (not $mayBeCreated) (lookup "v1" "Namespace" "" "kube-system") (not (lookup "v1" "Namespace" "" .)) }}
{{- fail (printf "unattended.namespaces names %s, which does not exist and so cannot get its Role: run kubectl create namespace %s, or take it off the list" . .) }}
{{- end }}
{{- $name := printf "%s-unattended" (include "fusebox.clusterwide" $) }}
{{- include "fusebox.grant" (dict "root" $ "name" $name "namespace" . "rules" (include "fusebox.podRules" $)) }}
{{- end }}
{{- end }}
