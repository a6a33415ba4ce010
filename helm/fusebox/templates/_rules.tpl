{{/* What the operator may do in the namespaces it watches. No secrets, no wildcard; why: operator/DESIGN.md. */}}
{{- define "fusebox.rules" -}}
- apiGroups: [fusebox.dev]
  resources: [failuregroups]
  # patch: takes the finalizer off by which version 0.1.0 held a group
  verbs: [get, list, watch, patch]
- apiGroups: [fusebox.dev]
  resources: [failuregroups/status]
  verbs: [patch]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch]
# By which agents check the operator, or learn that there are no certificates. An apply asks for both verbs, and names what it makes.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [fusebox-authorities]
  verbs: [create, patch]
{{- if (.Values.podActions).enabled }}
# In mode Enforce alone, each with the UID and version of the pod that was judged.
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
- apiGroups: [""]
  resources: [pods]
  verbs: [delete]
- apiGroups: [""]
  resources: [pods/status]
  verbs: [patch]
{{- end }}
{{- end }}

{{/* Leadership, the ledger of earlier releases, and remediation templates. Objects that are yet to be made have no names for RBAC. */}}
{{- define "fusebox.ownRules" -}}
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [fusebox-operator]
  verbs: [get, update]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [create]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [fusebox-ledger]
  verbs: [get]
{{- if include "fusebox.identity" . }}
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [fusebox-authorities]
  verbs: [get, create, patch, update]
{{- end }}
{{- range .Values.nodeActions.templates }}
{{- $names := splitn "." 2 . }}
- apiGroups: [{{ $names._1 }}]
  resources: [{{ $names._0 }}]
  verbs: [get]
- apiGroups: [{{ $names._1 }}]
  resources: [{{ trimSuffix "templates" $names._0 }}s]
  verbs: [get, create, delete]
{{- end }}
{{- end }}

{{/*
A role, and its binding to the operator: (dict "root" $ "name" NAME "namespace" NAMESPACE "rules" YAML). Without a namespace it
holds in the whole cluster.
*/}}
{{- define "fusebox.grant" -}}
{{- $kind := ternary "Role" "ClusterRole" (ne .namespace "") }}
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  name: {{ .name }}
  {{- with .namespace }}
  namespace: {{ . }}
  {{- end }}
  labels: {{- include "fusebox.labels" .root | nindent 4 }}
rules:
{{ .rules | trim }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  name: {{ .name }}
  {{- with .namespace }}
  namespace: {{ . }}
  {{- end }}
  labels: {{- include "fusebox.labels" .root | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $kind }}
  name: {{ .name }}
subjects:
- kind: ServiceAccount
  name: {{ include "fusebox.operator" .root }}
  namespace: {{ .root.Release.Namespace }}
---
{{- end }}
