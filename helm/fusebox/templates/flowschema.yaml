{{- if and (.Values.flowSchema).enabled .Values.leaderElection (include "fusebox.inCluster" .) }}
# The operator renews its Lease at the priority of Kubernetes' own controllers, so that it stays the leader while the
# API server is overloaded.
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  name: {{ include "fusebox.clusterwide" . }}-leader-election
  labels: {{- include "fusebox.labels" . | nindent 4 }}
spec:
  priorityLevelConfiguration: {name: leader-election}
  matchingPrecedence: 200
  distinguisherMethod: {type: ByUser}
  rules:
  - subjects:
    - kind: ServiceAccount
      serviceAccount: {name: {{ include "fusebox.operator" . }}, namespace: {{ .Release.Namespace }}}
    resourceRules:
    - apiGroups: [coordination.k8s.io]
      resources: [leases]
      namespaces: [{{ .Release.Namespace }}]
      verbs: [get, create, update]
{{- end }}
