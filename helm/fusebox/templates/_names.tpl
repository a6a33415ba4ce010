{{/* The operator's Deployment, Service, ServiceAccount and rights. */}}
{{- define "fusebox.operator" -}}
{{ printf "%s-operator" .Release.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* Cluster-wide objects: releases in different namespaces do not share them. */}}
{{- define "fusebox.clusterwide" -}}
{{ printf "%s-%s" (include "fusebox.operator" .) .Release.Namespace }}
{{- end }}

{{- define "fusebox.selector" -}}
app.kubernetes.io/name: fusebox-operator
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "fusebox.labels" -}}
{{ include "fusebox.selector" . }}
app.kubernetes.io/part-of: fusebox
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version }}
{{- end }}

{{/* A reference from one of the image values; the argument is (dict "image" VALUES "root" $). */}}
{{- define "fusebox.image" -}}
{{- with .image.registry }}{{ . }}/{{ end }}{{ .image.repository }}
{{- if .image.digest }}@{{ .image.digest }}{{ else }}:{{ .image.tag | default .root.Chart.AppVersion }}{{ end }}
{{- end }}

{{/* What Pod Security "restricted" asks of a container, and a read-only root file system. The images name their user, so OpenShift can choose another. */}}
{{- define "fusebox.restricted" -}}
runAsNonRoot: true
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
seccompProfile:
  type: RuntimeDefault
{{- end }}

{{/* FailureGroups that want a right which podActions.enabled gives, while it does not. Empty where no cluster is asked. */}}
{{- define "fusebox.needPodActions" -}}
{{- if and (not (.Values.podActions).enabled) (.Capabilities.APIVersions.Has "fusebox.dev/v1alpha1/FailureGroup") }}
{{- $restarts := ternary "Restart" "Evict" (empty (include "fusebox.restartsInPlace" .)) }}
{{- range .Values.watchNamespaces | default (list "") }}
{{- range (lookup "fusebox.dev/v1alpha1" "FailureGroup" . "").items }}
{{- $remediation := .spec.remediation | default dict }}
{{- if and (eq "Enforce" ($remediation.mode | default "")) (or (eq "RestartPods" (.spec.fate | default "")) (has $remediation.podAction (list "Evict" "Delete" $restarts))) }}
  {{ .metadata.namespace }}/{{ .metadata.name }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Whether whoever installs this may set up what holds in the whole cluster. */}}
{{- define "fusebox.inCluster" -}}
{{- if or (not .Values.watchNamespaces) .Values.nodeFacts.enabled }}true{{ end }}
{{- end }}

{{/* Whether agents get certificates. Whose token one shows only an account of the whole cluster may ask. */}}
{{- define "fusebox.identity" -}}
{{- if and (.Values.identity).enabled (include "fusebox.inCluster" .) }}true{{ end }}
{{- end }}
