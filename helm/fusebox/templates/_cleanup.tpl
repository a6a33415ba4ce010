{{/*
The hook that removes the soft taints and the records from the nodes after an uninstall. Its objects exist only while
it runs: Helm deletes them also when the Job fails.
*/}}
{{- define "fusebox.cleanup" -}}
{{- $name := printf "%s-cleanup" .Release.Name }}
{{- $clusterwide := printf "%s-cleanup" (include "fusebox.clusterwide" .) }}
{{ include "fusebox.nodePolicy" (dict
  "name" $clusterwide
  "metadata" (include "fusebox.cleanupMetadata" (dict "root" . "weight" 0))
  "account" (printf "%s:%s" .Release.Namespace $name)
  "cleanup" true) }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  {{- include "fusebox.cleanupMetadata" (dict "root" . "weight" 0) | nindent 2 }}
{{- with .Values.imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $clusterwide }}
  {{- include "fusebox.cleanupMetadata" (dict "root" . "weight" 0) | nindent 2 }}
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [list, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $clusterwide }}
  {{- include "fusebox.cleanupMetadata" (dict "root" . "weight" 1) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $clusterwide }}
subjects:
- kind: ServiceAccount
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  {{- include "fusebox.cleanupMetadata" (dict "root" . "weight" 2) | nindent 2 }}
spec:
  # helm uninstall waits for this Job, also when its pod finds no node or no image.
  activeDeadlineSeconds: 120
  backoffLimit: 2
  # Helm leaves a failed Job, so that its log can be read.
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels: {{- include "fusebox.cleanupLabels" . | nindent 8 }}
    spec:
      serviceAccountName: {{ $name }}
      restartPolicy: Never
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      containers:
      - name: cleanup
        image: {{ include "fusebox.image" (dict "image" .Values.image "root" $) }}
        imagePullPolicy: {{ include "fusebox.pullPolicy" .Values.image }}
        args:
        - clean-nodes
        {{- with .Values.watchNamespaces }}
        - --watch-namespaces={{ join "," . }}
        {{- end }}
        resources: {{- toYaml .Values.resources | nindent 10 }}
        securityContext: {{- include "fusebox.restricted" . | nindent 10 }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}

{{/* The name differs from the operator's, so that the hook's pod is not taken for a replica. */}}
{{- define "fusebox.cleanupLabels" -}}
{{ set (include "fusebox.labels" . | fromYaml) "app.kubernetes.io/name" "fusebox-cleanup" | toYaml }}
{{- end }}

{{/* The argument is (dict "root" $ "weight" NUMBER). Helm creates objects with a lower weight first. */}}
{{- define "fusebox.cleanupMetadata" -}}
labels: {{- include "fusebox.cleanupLabels" .root | nindent 2 }}
annotations:
  helm.sh/hook: post-delete
  helm.sh/hook-weight: {{ quote .weight }}
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}
