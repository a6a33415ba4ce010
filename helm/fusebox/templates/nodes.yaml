{{- if and .Values.nodeActions.enabled (not .Values.nodeActions.namespaces) }}
{{- fail "nodeActions.enabled is true, but nodeActions.namespaces is empty, which allows nothing. Name the namespaces that you trust with your nodes, as with --set 'nodeActions.namespaces={ml}'. To let all namespaces act on dead nodes, as an empty list did before 0.7.0, use --set 'nodeActions.namespaces={*}'" }}
{{- end }}
{{- /* When the last grant is revoked, the operator keeps the right to remove its marks, because they would stay for ever. */}}
{{- $granted := or .Values.nodeActions.enabled (.Values.unattended).namespaces }}
{{- if or $granted (include "fusebox.hasMarkedNodes" .) }}
{{- $name := include "fusebox.clusterwide" . }}
{{- $rules := `
- apiGroups: [""]
  resources: [nodes]
  verbs: [patch]` }}
{{- include "fusebox.grant" (dict "root" $ "name" (printf "%s-node-actions" $name) "namespace" "" "rules" $rules) }}
{{- if .Values.watchNamespaces }}
{{- $rules = `
# Kubernetes keeps events about nodes in this namespace.
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch]` }}
{{- include "fusebox.grant" (dict "root" $ "name" (printf "%s-node-events" $name) "namespace" "default" "rules" $rules) }}
{{- end }}
{{- $effects := ternary (list "NoSchedule") (list "NoSchedule" "PreferNoSchedule") (empty (include "fusebox.avoidsBadNodes" .)) }}
{{ include "fusebox.nodePolicy" (dict
  "name" (printf "%s-node-actions" $name)
  "metadata" (printf "labels:%s" (include "fusebox.labels" . | nindent 2))
  "account" (printf "%s:%s" .Release.Namespace (include "fusebox.operator" .))
  "effects" (ternary list $effects (empty $granted))
  "cordons" .Values.nodeActions.enabled) }}
{{- /*
Only a Helm that reaches the cluster gets the hook, because lookup finds nothing in helm template. kubectl apply would
run the Job at once and keep its rights, and Argo CD can fail to delete an application with such hooks (argo-cd#18355).
*/}}
{{- if lookup "v1" "Namespace" "" "kube-system" }}
---
{{ include "fusebox.cleanup" . }}
{{- end }}
{{- end }}
