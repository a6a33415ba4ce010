{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "fusebox.operator" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "fusebox.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "fusebox.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
  # Agents can be in any namespace, and the replicas call each other on the same port. The kubelet's probes need no rule.
  - ports:
    - {protocol: TCP, port: 7443}
    {{- if .Values.metrics.enabled }}
    - {protocol: TCP, port: 9090}
    {{- end }}
{{- end }}
