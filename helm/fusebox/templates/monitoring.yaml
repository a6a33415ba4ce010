{{- /* Objects of the Prometheus operator. They are off by default, because a cluster without it rejects them. */}}
{{- with .Values.monitoring }}
{{- $labels := include "fusebox.labels" $ }}
{{- if .serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "fusebox.operator" $ }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "fusebox.selector" $ | nindent 6 }}
  endpoints:
  - port: metrics
    # Keeps the label namespace of each series, which is the group's namespace and not the operator's.
    honorLabels: true
    {{- if $.Values.metrics.authorization }}
    scheme: https
    # Each replica makes its own certificate, which no authority has signed.
    tlsConfig: {insecureSkipVerify: true}
    # Prometheus sends its own token. Bind the ClusterRole
    # {{ include "fusebox.clusterwide" $ }}-metrics-reader to its account.
    bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
    {{- end }}
---
{{- end }}
{{- if .podMonitor }}
# Scrapes the agents in all pods. Only agents have a port with this name.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "fusebox.operator" $ }}-agents
  namespace: {{ $.Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  namespaceSelector:
    {{- if $.Values.watchNamespaces }}
    matchNames: {{ toJson $.Values.watchNamespaces }}
    {{- else }}
    any: true
    {{- end }}
  selector: {}
  podMetricsEndpoints:
  - port: fusebox-health
---
{{- end }}
{{- if .rules }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "fusebox.operator" $ }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  {{- $.Files.Get "files/alerts.yaml" | nindent 2 }}
---
{{- end }}
{{- if .dashboard }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "fusebox.operator" $ }}-dashboard
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
    # Grafana's sidecar finds dashboards by this label.
    grafana_dashboard: "1"
data:
  fusebox.json: |
    {{- $.Files.Get "files/dashboard.json" | nindent 4 }}
{{- end }}
{{- end }}
