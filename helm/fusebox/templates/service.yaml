apiVersion: v1
kind: Service
metadata:
  name: {{ include "fusebox.operator" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "fusebox.labels" . | nindent 4 }}
spec:
  selector: {{- include "fusebox.selector" . | nindent 4 }}
  ports:
  # With identity, this port has its own TLS, so a service mesh must treat it as opaque TCP.
  - {name: agents, port: 7443, targetPort: agents{{ if not (include "fusebox.identity" .) }}, appProtocol: kubernetes.io/h2c{{ end }}}
  {{- if .Values.metrics.enabled }}
  - {name: metrics, port: 9090, targetPort: metrics, appProtocol: {{ if .Values.metrics.authorization }}https{{ else }}http{{ end }}}
  {{- end }}
