apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "fusebox.operator" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "fusebox.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  strategy:
    {{- if .Values.leaderElection }}
    type: RollingUpdate
    {{- /* When the only replica may be unavailable, helm --wait returns before the operator runs. */}}
    rollingUpdate: {maxSurge: 1, maxUnavailable: {{ ternary 0 1 (eq (int .Values.replicas) 1) }}}
    {{- else }}
    # Without an election, an old and a new pod would both lead.
    type: Recreate
    {{- end }}
  selector:
    matchLabels: {{- include "fusebox.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "fusebox.labels" . | nindent 8 }}
      annotations:
        kubectl.kubernetes.io/default-container: fusebox-operator
    spec:
      serviceAccountName: {{ include "fusebox.operator" . }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: 15
      containers:
      {{- /* When a replica's container named operator has another image, a leader of 0.6.0 deletes status.fence and status.recovery. */}}
      - name: fusebox-operator
        image: {{ include "fusebox.image" (dict "image" .Values.image "root" $) }}
        imagePullPolicy: {{ include "fusebox.pullPolicy" .Values.image }}
        args:
        {{- if include "fusebox.identity" . }}
        - --trust-domain={{ .Values.identity.trustDomain }}
        {{- else }}
        - --insecure
        {{- end }}
        {{- /* The operator also listens on a port that the pod does not declare, so disabled metrics must not be open. */}}
        {{- if or .Values.metrics.authorization (not .Values.metrics.enabled) }}
        - --metrics-authorization
        {{- end }}
        {{- with .Values.watchNamespaces }}
        - --watch-namespaces={{ join "," . }}
        {{- end }}
        {{- if .Values.nodeActions.enabled }}
        - --node-action-namespaces={{ join "," .Values.nodeActions.namespaces }}
        {{- end }}
        {{- with (.Values.unattended).namespaces }}
        - --unattended-namespaces={{ join "," . }}
        {{- if not ($.Values.podActions).enabled }}
        - --no-pod-actions
        {{- end }}
        {{- end }}
        {{- if not (include "fusebox.avoidsBadNodes" .) }}
        - --no-avoid-bad-nodes
        {{- end }}
        {{- if not .Values.leaderElection }}
        - --no-leader-election
        {{- end }}
        {{- if not (include "fusebox.groupsByLabel" .) }}
        - --no-groups-by-label
        {{- end }}
        env:
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        - name: NODE_NAME
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        - name: FUSEBOX_LOG_FORMAT
          value: {{ .Values.logFormat }}
        {{- if ((.Values.resources).limits).memory }}
        # The heap grows with this limit.
        - name: FUSEBOX_OPERATOR_MEMORY_MIB
          valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}
        {{- end }}
        ports:
        - {name: agents, containerPort: 7443}
        {{- if .Values.metrics.enabled }}
        - {name: metrics, containerPort: 9090}
        {{- end }}
        - {name: probes, containerPort: 8081}
        # On a full node, the operator needs minutes to start and seconds to answer. A restart would only repeat that.
        startupProbe:
          httpGet: {path: /healthz, port: probes}
          periodSeconds: 1
          timeoutSeconds: 10
          failureThreshold: 600
        livenessProbe:
          httpGet: {path: /healthz, port: probes}
          periodSeconds: 10
          timeoutSeconds: 10
          failureThreshold: 6
        readinessProbe:
          httpGet: {path: /readyz, port: probes}
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 2
        resources: {{- toYaml .Values.resources | nindent 10 }}
        securityContext: {{- include "fusebox.restricted" . | nindent 10 }}
      # Spread the replicas, so that one node's failure does not stop both.
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {{- include "fusebox.selector" . | nindent 12 }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
