# Four ranks of an Indexed Job that live and die together. fusebox-run, which the agent provides, wraps any command.
# A pod in the state ErrImageNeverPull is on a node that lacks the agent's image: see docs/operate/registries.md.
#   kubectl apply -f deploy/samples/run.yaml
#   kubectl -n fusebox-run logs -l app=ranks -c rank -f --prefix
# End one of them in the middle of its work: all begin again in the next epoch, each with the same rank.
#   kubectl -n fusebox-run exec $(kubectl -n fusebox-run get pods -l app=ranks -o name | tail -1) -c rank -- pkill sleep
apiVersion: v1
kind: Namespace
metadata:
  name: fusebox-run
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: ranks
  namespace: fusebox-run
spec:
  selector:
    matchLabels:
      app: ranks
  # An epoch begins with all four.
  minMembers: 4
---
apiVersion: batch/v1
kind: Job
metadata:
  name: ranks
  namespace: fusebox-run
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 4
  template:
    metadata:
      labels:
        app: ranks
      annotations:
        kubectl.kubernetes.io/default-container: rank
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: fusebox-state,fusebox-files
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 10
      restartPolicy: OnFailure
      containers:
      - name: rank
        image: busybox:1.37
        command: [/var/run/fusebox/bin/fusebox-run, --]
        args:
        - sh
        - -ec
        - |
          echo "epoch $FUSEBOX_EPOCH: rank $FUSEBOX_RANK of $FUSEBOX_WORLD_SIZE, rank 0 is at $FUSEBOX_LEADER_ADDRESS"
          sleep 600
          echo "done"
        resources:
          requests: {cpu: 10m, memory: 16Mi}
          limits: {memory: 64Mi}
        securityContext:
          runAsNonRoot: true
          runAsUser: 65532
          runAsGroup: 65532
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - {name: fusebox-files, mountPath: /var/run/fusebox, readOnly: true}
      # <sidecar> as in deploy/sidecar-snippet.yaml, written by tools/generate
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
      # </sidecar>
