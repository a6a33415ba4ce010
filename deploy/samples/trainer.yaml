# A group of six trainers that live and die together, each with its agent. Install Fusebox first.
# A pod in the state ErrImageNeverPull is on a node that lacks an image: see docs/operate/registries.md.
#   kubectl apply -f deploy/samples/trainer.yaml
#   kubectl -n fusebox-demo wait --for=condition=FuseIntact failuregroup/trainer --timeout=60s
#   kubectl -n fusebox-demo logs -l app=trainer -c app -f --prefix --max-log-requests=6
apiVersion: v1
kind: Namespace
metadata:
  name: fusebox-demo
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: trainer
  namespace: fusebox-demo
spec:
  selector:
    matchLabels:
      app: trainer
  minMembers: 2
  fate: Notify
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: trainer
  namespace: fusebox-demo
  labels:
    app: trainer
spec:
  replicas: 6
  selector:
    matchLabels:
      app: trainer
  template:
    metadata:
      labels:
        app: trainer
      annotations:
        kubectl.kubernetes.io/default-container: app
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: fusebox-state,fusebox-files
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 10
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app: trainer
      containers:
      - name: app
        image: fusebox/sample:0.7.0
        imagePullPolicy: Never
        env:
        - {name: FUSEBOX_ENDPOINT, value: "http://127.0.0.1:7117"}
        resources:
          requests: {cpu: 10m, memory: 48Mi}
          limits: {memory: 96Mi}
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - {name: fusebox-files, mountPath: /var/run/fusebox, readOnly: true}
      # <sidecar> as in deploy/sidecar-snippet.yaml but without restarts in place, written by tools/generate
      initContainers:
      # A native sidecar: it starts before the application and stops after it.
      - name: fusebox-agent
        image: fusebox/agent:0.7.0
        imagePullPolicy: Never
        restartPolicy: Always
        args:
        - --operator=fusebox-operator.fusebox-system.svc:7443
        - --state-dir=/var/lib/fusebox
        - --files-dir=/var/run/fusebox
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
