# The sidecar of this release, as a patch for a workload's pod template. The operator does not read this ConfigMap.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-sidecar
  namespace: {{ .Release.Namespace }}
  labels: {{- include "fusebox.labels" . | nindent 4 }}
data:
  {{- $guaranteed := fromYaml (include "fusebox.sidecar" .) }}
  {{- $_ := set (first $guaranteed.spec.template.spec.initContainers) "resources" (fromYaml (include "fusebox.guaranteedResources" .)) }}
  sidecar-guaranteed.yaml: |
    {{- toYaml $guaranteed | nindent 4 }}
  {{- if include "fusebox.agentHasReadiness" . }}
  {{- $serving := fromYaml (include "fusebox.sidecar" .) }}
  {{- $_ := set (first $serving.spec.template.spec.initContainers) "readinessProbe" (fromYaml (include "fusebox.readinessProbe" true)) }}
  sidecar-serving.yaml: |
    {{- toYaml $serving | nindent 4 }}
  {{- end }}
  sidecar.yaml: |
    {{- include "fusebox.sidecar" . | nindent 4 }}
