# The agent as a sidecar, written by tools/generate from the chart. It is a patch for a workload's pod template:
#   kubectl patch deployment NAME --patch-file deploy/sidecar-snippet.yaml
# In a manifest of your own (the only way for a Job): copy the parts below spec.template. The application finds the
# agent at http://127.0.0.1:7117, and its group's state as files where it mounts the volume fusebox-files.
# A pod in the state ErrImageNeverPull is on a node that lacks the agent's image: see docs/operate/registries.md.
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
        image: fusebox/agent:0.7.0
        imagePullPolicy: Never
        restartPolicy: Always
        # Kubernetes >= 1.36: the agent's exit code 88 makes the kubelet restart all containers of this pod in place,
        # with the same UID and address, even while the API server is down.
        # On an older cluster, remove this rule and --restart-in-place.
        restartPolicyRules:
        - action: RestartAllContainers
          exitCodes: {operator: In, values: [88]}
        args:
        - --operator=fusebox-operator.fusebox-system.svc:7443
        - --state-dir=/var/lib/fusebox
        - --files-dir=/var/run/fusebox
        - --restart-in-place
        # The preStop hook below calls the agent on loopback, so no other pod can claim that this one terminates.
        - --local-prestop
        env:
        - {name: FUSEBOX_POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
        - {name: FUSEBOX_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: FUSEBOX_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: FUSEBOX_NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: FUSEBOX_POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        ports:
        - {name: fusebox-peers, containerPort: 7946}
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
        # For a Guaranteed pod, use sidecar-guaranteed.yaml in the ConfigMap fusebox-sidecar.
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 100m
            memory: 96Mi
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
          # Needed in pods that run as root. On OpenShift, remove both lines.
          runAsUser: 65532
          runAsGroup: 65532
        volumeMounts:
        - {name: fusebox-state, mountPath: /var/lib/fusebox}
        - {name: fusebox-files, mountPath: /var/run/fusebox}
        # Hides the application's API token, which Kubernetes would otherwise mount here.
        - {name: fusebox-state, subPath: none, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
        - {name: fusebox-identity, mountPath: /var/run/secrets/fusebox.dev, readOnly: true}
      volumes:
      # The agent's state, kept across its restarts. No other container should mount it.
      - name: fusebox-state
        emptyDir: {sizeLimit: 16Mi}
      # The group's state as files; an application may mount it read-only at /var/run/fusebox.
      - name: fusebox-files
        emptyDir: {sizeLimit: 16Mi}
      # The token and CA certificates with which the agent gets its certificate. The pod starts without the ConfigMap.
      - name: fusebox-identity
        projected:
          sources:
          - serviceAccountToken: {audience: fusebox.dev, expirationSeconds: 3600, path: token}
          - configMap: {name: fusebox-authorities, optional: true}
