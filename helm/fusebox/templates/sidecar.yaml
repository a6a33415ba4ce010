# The sidecar of this release, as a patch for a workload's pod template. The operator does not read this ConfigMap.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-sidecar
  namespace: {{ .Release.Namespace }}
  labels: {{- include "fusebox.labels" . | nindent 4 }}
data:
  # What kubectl fusebox inject needs besides the patches below.
  inject.yaml: |
    groupsByLabel: {{ not (empty (include "fusebox.groupsByLabel" .)) }}
    {{- /* The plugin of 0.6.0 wraps no command without this key. */}}
    wraps: true
    watchNamespaces: {{ toJson .Values.watchNamespaces }}
    imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
    readinessProbe: {{- include "fusebox.readinessProbe" false | nindent 6 }}
    servingReadinessProbe: {{- include "fusebox.readinessProbe" true | nindent 6 }}
    {{- if eq (include "fusebox.agentVersion" .) .Chart.AppVersion }}
    warmPostStart: {{- include "fusebox.installHook" . | nindent 6 }}
    wrappedPostStart: {{- include "fusebox.installHook" . | nindent 6 }}
    {{- end }}
  {{- $guaranteed := fromYaml (include "fusebox.sidecar" .) }}
  {{- $_ := set (first $guaranteed.spec.template.spec.initContainers) "resources" (fromYaml (include "fusebox.guaranteedResources" .)) }}
  sidecar-guaranteed.yaml: |
    {{- toYaml $guaranteed | nindent 4 }}
  {{- $serving := fromYaml (include "fusebox.sidecar" .) }}
  {{- $_ := set (first $serving.spec.template.spec.initContainers) "readinessProbe" (fromYaml (include "fusebox.readinessProbe" true)) }}
  {{- /* In a hand-written group, a frozen pod leaves its Service by this timeout. */}}
  {{- $_ := set (first $serving.spec.template.spec.initContainers).readinessProbe "timeoutSeconds" 2 }}
  sidecar-serving.yaml: |
    {{- toYaml $serving | nindent 4 }}
  sidecar.yaml: |
    {{- include "fusebox.sidecar" . | nindent 4 }}
