{{/* The name of the operator's Deployment, Service and ServiceAccount. */}}
{{- define "fusebox.operator" -}}
{{ printf "%s-operator" .Release.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The name of cluster-wide objects. It includes the namespace, so that two releases do not collide. */}}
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

{{/*
The security context that Pod Security "restricted" requires, plus a read-only root file system. It sets no user ID:
the images have their own, and OpenShift assigns another.
*/}}
{{- define "fusebox.restricted" -}}
runAsNonRoot: true
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
seccompProfile:
  type: RuntimeDefault
{{- end }}

{{/* The FailureGroups that need podActions.enabled while it is false. Empty without a cluster, as in helm template. */}}
{{- define "fusebox.needPodActions" -}}
{{- if and (not (.Values.podActions).enabled) (.Capabilities.APIVersions.Has "fusebox.dev/v1alpha1/FailureGroup") }}
{{- $restarts := ternary "Restart" "Evict" (empty (include "fusebox.restartsInPlace" .)) }}
{{- range .Values.watchNamespaces | default (list "") }}
{{- range (lookup "fusebox.dev/v1alpha1" "FailureGroup" . "").items }}
{{- $remediation := .spec.remediation | default dict }}
{{- $granted := and $remediation.replace (has .metadata.namespace (($.Values.unattended).namespaces | default list)) }}
{{- if and (or (not $granted) (eq "Delete" ($remediation.podAction | default ""))) (eq "Enforce" ($remediation.mode | default "")) (or (eq "RestartPods" (.spec.fate | default "")) (has $remediation.podAction (list "Evict" "Delete" $restarts))) }}
  {{ .metadata.namespace }}/{{ .metadata.name }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Not empty if the operator has cluster-wide rights. Injection and certificates are off by default without them. */}}
{{- define "fusebox.inCluster" -}}
{{- if or (not .Values.watchNamespaces) .Values.nodeFacts.enabled }}true{{ end }}
{{- end }}

{{/* Not empty if agents get certificates. Verifying an agent's token takes a cluster-wide right. */}}
{{- define "fusebox.identity" -}}
{{- if and (.Values.identity).enabled (include "fusebox.inCluster" .) }}true{{ end }}
{{- end }}

{{/*
Not empty if groups are created by label. A release that was always upgraded with --reuse-values has stored only the
values of its first chart, so this value and others may be absent.
*/}}
{{- define "fusebox.groupsByLabel" -}}
{{- if ne (toString (.Values.groupsByLabel).enabled) "false" }}true{{ end }}
{{- end }}

{{/* Not empty if bad nodes get a PreferNoSchedule taint. The value is absent after an upgrade with --reuse-values. */}}
{{- define "fusebox.avoidsBadNodes" -}}
{{- if ne (toString .Values.nodeActions.avoidBadNodes) "false" }}true{{ end }}
{{- end }}
