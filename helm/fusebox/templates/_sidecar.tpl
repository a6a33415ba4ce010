{{/* Not empty if the agent's exit code may restart all containers of its pod. */}}
{{- define "fusebox.restartsInPlace" -}}
{{- $wanted := toString .Values.agent.restartInPlace }}
{{- $known := semverCompare ">=1.36.0-0" .Capabilities.KubeVersion.Version }}
{{- if or (eq $wanted "true") (and $known (ne $wanted "false")) }}true{{ end }}
{{- end }}

{{/* Not empty if the cluster assigns user IDs and rejects all others, as OpenShift does. */}}
{{- define "fusebox.openShift" -}}
{{- $wanted := toString .Values.openShift }}
{{- if or (eq $wanted "true") (and (.Capabilities.APIVersions.Has "security.openshift.io/v1") (ne $wanted "false")) }}true{{ end }}
{{- end }}

{{/* The agent's resources in a Guaranteed pod. */}}
{{- define "fusebox.guaranteedResources" -}}
{{- $requests := (.Values.agent.resources).requests | default dict }}
{{- $limits := deepCopy ((.Values.agent.resources).limits | default dict) }}
{{- if or (not $limits.cpu) (ne (toString $limits.cpu) (toString $requests.cpu)) }}
{{- $_ := set $limits "cpu" (.Values.agent.cpuLimit | default "250m") }}
{{- end }}
{{- $limits = merge $limits $requests (dict "memory" "128Mi") }}
{{- toYaml (dict "requests" $limits "limits" $limits) }}
{{- end }}

{{/* The hook that replaces the startup probe where fusebox-run waits for the agent by itself. */}}
{{- define "fusebox.installHook" -}}
exec: {command: [/fusebox/bin/probe, --install, /var/run/fusebox]}
{{- end }}

{{- define "fusebox.sidecar" -}}
{{- $agent := required "the value agent is missing: upgrade with --reset-then-reuse-values instead of --reuse-values" .Values.agent -}}
spec:
  template:
    metadata:
      annotations:
        # Lets the cluster autoscaler remove the node despite these volumes. Keep any names that you already list here.
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: fusebox-state,fusebox-files
    spec:
      initContainers:
      # A native sidecar: it starts before the application and stops after it.
      - name: fusebox-agent
        image: {{ include "fusebox.image" (dict "image" .Values.agentImage "root" $) }}
        imagePullPolicy: {{ include "fusebox.pullPolicy" .Values.agentImage }}
        restartPolicy: Always
        {{- if include "fusebox.restartsInPlace" . }}
        # Kubernetes >= 1.36: the agent's exit code 88 makes the kubelet restart all containers of this pod in place,
        # with the same UID and address, even while the API server is down.
        # On an older cluster, remove this rule and --restart-in-place.
        restartPolicyRules:
        - action: RestartAllContainers
          exitCodes: {operator: In, values: [88]}
        {{- end }}
        args:
        - --operator={{ include "fusebox.operator" . }}.{{ .Release.Namespace }}.svc:7443
        {{- if not (include "fusebox.identity" .) }}
        - --insecure
        {{- end }}
        - --state-dir=/var/lib/fusebox
        - --files-dir=/var/run/fusebox
        {{- if ne (int $agent.peerPort) 7946 }}
        - --peer-port={{ int $agent.peerPort }}
        {{- end }}
        {{- if include "fusebox.restartsInPlace" . }}
        - --restart-in-place
        {{- end }}
        # The preStop hook below calls the agent on loopback, so no other pod can claim that this one terminates.
        - --local-prestop
        env:
        - {name: FUSEBOX_POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
        - {name: FUSEBOX_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: FUSEBOX_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: FUSEBOX_NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: FUSEBOX_POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        ports:
        - {name: fusebox-peers, containerPort: {{ int $agent.peerPort }}}
        - {name: fusebox-health, containerPort: 7118}
        # Checks the local state and API, not the operator or other members. There is no liveness probe, because this
        # container must never decide whether the application runs. Only sidecar-serving.yaml has a readiness probe.
        startupProbe:
          exec: {command: [/fusebox/bin/probe, "7118"]}
          periodSeconds: 1
          timeoutSeconds: 5
          failureThreshold: 60
        # Runs before the application is stopped, so that its exit counts as a leave and not as a failure.
        lifecycle:
          preStop:
            exec: {command: [/fusebox/bin/fusebox-run, --prestop]}
        # For a Guaranteed pod, use sidecar-guaranteed.yaml in the ConfigMap {{ .Release.Name }}-sidecar.
        resources:
          {{- toYaml $agent.resources | nindent 10 }}
        securityContext:
          {{- include "fusebox.restricted" . | nindent 10 }}
          {{- if not (include "fusebox.openShift" .) }}
          # Needed in pods that run as root. On OpenShift, remove both lines.
          runAsUser: 65532
          runAsGroup: 65532
          {{- end }}
        volumeMounts:
        - {name: fusebox-state, mountPath: /var/lib/fusebox}
        - {name: fusebox-files, mountPath: /var/run/fusebox}
        # Hides the application's API token, which Kubernetes would otherwise mount here.
        - {name: fusebox-state, subPath: none, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
        {{- if include "fusebox.identity" . }}
        - {name: fusebox-identity, mountPath: /var/run/secrets/fusebox.dev, readOnly: true}
        {{- end }}
      volumes:
      # The agent's state, kept across its restarts. No other container should mount it.
      - name: fusebox-state
        emptyDir: {sizeLimit: 16Mi}
      # The group's state as files; an application may mount it read-only at /var/run/fusebox.
      - name: fusebox-files
        emptyDir: {sizeLimit: 16Mi}
      {{- if include "fusebox.identity" . }}
      # The token and CA certificates with which the agent gets its certificate. The pod starts without the ConfigMap.
      - name: fusebox-identity
        projected:
          sources:
          - serviceAccountToken: {audience: fusebox.dev, expirationSeconds: 3600, path: token}
          - configMap: {name: fusebox-authorities, optional: true}
      {{- end }}
{{- end }}
