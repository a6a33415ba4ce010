{{- $name := include "fusebox.clusterwide" . }}
{{- $labels := include "fusebox.labels" . }}
{{- range .Values.watchNamespaces | default (list "") }}
{{- include "fusebox.grant" (dict "root" $ "name" $name "namespace" . "rules" (include "fusebox.rules" $)) }}
{{- end }}
{{- $own := printf "%s-own" (include "fusebox.operator" .) }}
{{- include "fusebox.grant" (dict "root" $ "name" $own "namespace" .Release.Namespace "rules" (include "fusebox.ownRules" .)) }}
{{- if include "fusebox.identity" . }}
{{- $rules := `
# Verifies the agents' tokens.
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]` }}
{{- if not .Values.watchNamespaces }}
{{- $rules = print $rules `
# Namespaces with the label fusebox.dev/inject or fusebox.dev/group get the CA certificates before their first pod.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list]` }}
{{- end }}
{{- include "fusebox.grant" (dict "root" $ "name" (printf "%s-identity" $name) "namespace" "" "rules" $rules) }}
{{- end }}
{{- if and .Values.metrics.enabled .Values.metrics.authorization }}
{{- $rules := `
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]` }}
{{- include "fusebox.grant" (dict "root" $ "name" (printf "%s-metrics" $name) "namespace" "" "rules" $rules) }}
# Bind this role to the account of your metrics scraper.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-metrics-reader
  labels: {{- $labels | nindent 4 }}
rules:
- nonResourceURLs: [/metrics]
  verbs: [get]
---
{{- end }}
{{- if .Values.nodeFacts.enabled }}
{{- /* Nodes and their Leases are evidence that is independent of the agents. Every repair needs it. */}}
{{- $rules := `
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch]
# This namespace exists if other operators repair nodes.
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [medik8s-leases]
  verbs: [get]` }}
{{- if or (.Values.podActions).enabled (.Values.unattended).namespaces }}
{{- $rules = print $rules `
# A pod is not moved if one of its volumes exists only on its node.
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get]` }}
{{- end }}
{{- include "fusebox.grant" (dict "root" $ "name" (printf "%s-node-facts" $name) "namespace" "" "rules" $rules) }}
{{- $rules = `
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [list, watch]` }}
{{- include "fusebox.grant" (dict "root" $ "name" $name "namespace" "kube-node-lease" "rules" $rules) }}
{{- end }}
{{- if .Values.nodeActions.sharedLeases }}
{{- $rules := `
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update, delete]` }}
{{- include "fusebox.grant" (dict "root" $ "name" $name "namespace" "medik8s-leases" "rules" $rules) }}
{{- end }}
# Adds FailureGroups and their profiles to the cluster's built-in roles view, edit and admin.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-view
  labels:
    {{- $labels | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [fusebox.dev]
  resources: [failuregroups, failuregroupprofiles]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-edit
  labels:
    {{- $labels | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [fusebox.dev]
  resources: [failuregroups, failuregroupprofiles]
  verbs: [create, update, patch, delete, deletecollection]
