{{/* The operator's rights in the namespaces that it watches. operator/DESIGN.md explains the less obvious ones. */}}
{{- define "fusebox.rules" -}}
- apiGroups: [fusebox.dev]
  resources: [failuregroups]
  # patch updates created groups, and removes the finalizer of earlier releases. RBAC cannot limit it to that.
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
# A restart in place takes no ready pod that a budget needs, and the forecast promises no eviction that one would refuse.
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
# The ports on which a failed pod serves, and whether it is the last ready endpoint of a Service.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list]
# The replicas that a service wants. Only a list finds a workload that wants none.
- apiGroups: [apps]
  resources: [statefulsets, deployments]
  verbs: [get, list]
# Publishes the CA certificates with which agents verify the operator. Server-side apply needs both verbs.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [fusebox-authorities]
  verbs: [create, patch]
{{- if include "fusebox.groupsByLabel" . }}
- apiGroups: [fusebox.dev]
  resources: [failuregroups]
  verbs: [create, delete]
- apiGroups: [fusebox.dev]
  resources: [failuregroupprofiles]
  verbs: [list]
# A namespace's label names a profile, and a Role allows reading its own namespace. A Service can hide unready pods.
- apiGroups: [""]
  resources: [namespaces, services]
  verbs: [get]
# The sizes of workloads.
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get]
- apiGroups: [jobset.x-k8s.io]
  resources: [jobsets]
  verbs: [get]
- apiGroups: [leaderworkerset.x-k8s.io]
  resources: [leaderworkersets]
  verbs: [get]
- apiGroups: [kubeflow.org]
  resources: [pytorchjobs, tfjobs, jaxjobs, xgboostjobs, paddlejobs, mpijobs]
  verbs: [get]
- apiGroups: [batch.volcano.sh]
  resources: [jobs]
  verbs: [get]
{{- end }}
{{- if (.Values.podActions).enabled }}
{{ include "fusebox.podRules" . }}
{{- end }}
{{- end }}

{{/* The rights to remove pods. */}}
{{- define "fusebox.podRules" -}}
# Used only in mode Enforce. Each request names the UID and version of the failed pod.
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
- apiGroups: [""]
  resources: [pods]
  verbs: [delete]
# Marks a failed pod unready, sets the condition DisruptionTarget for a deletion, and the phase Failed after a forced one.
# An admission policy rejects any other change.
- apiGroups: [""]
  resources: [pods/status]
  verbs: [patch]
# A pod is not moved if its claim is bound to a volume on its node. rbac.yaml has the right to read that volume.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get]
{{- end }}

{{/*
The operator's rights in its own namespace: leader election, the migration of stored budgets, its keys, and remediation
templates. RBAC cannot limit a plain create to one name.
*/}}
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
A role and its binding to the operator. The argument is (dict "root" $ "name" NAME "namespace" NAMESPACE "rules" YAML).
An empty namespace gives a ClusterRole.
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
