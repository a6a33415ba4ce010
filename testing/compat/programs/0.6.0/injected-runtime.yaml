# A runtime of Kubeflow Trainer without a command, as `kubectl fusebox inject --offline` of this release has printed it.
apiVersion: trainer.kubeflow.org/v1alpha1
kind: TrainingRuntime
metadata:
  name: train
spec:
  template:
    spec:
      replicatedJobs:
      - name: node
        template:
          spec:
            template:
              metadata:
                labels:
                  fusebox.dev/group: training
                  fusebox.dev/run: torchrun
                annotations:
                  cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: fusebox-state,fusebox-files
                  fusebox.dev/agent-from: inject
                  fusebox.dev/not-wrapped: a TrainJob's own command is wrapped only where labels add the agent; elsewhere, move it to the runtime
              spec:
                restartPolicy: Never
                containers:
                - name: node
                  image: busybox:1.37
                  volumeMounts:
                  - name: fusebox-files
                    mountPath: /var/run/fusebox
                    readOnly: true
                initContainers:
                - name: fusebox-agent
                  image: fusebox/agent:0.6.0
                  args:
                  - --operator=fusebox-operator.fusebox-system.svc:7443
                  - --state-dir=/var/lib/fusebox
                  - --files-dir=/var/run/fusebox
                  - --local-prestop
                  env:
                  - name: FUSEBOX_POD_UID
                    valueFrom: {fieldRef: {fieldPath: metadata.uid}}
                  - name: FUSEBOX_POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
                  - name: FUSEBOX_NAMESPACE
                    valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
                  - name: FUSEBOX_NODE
                    valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
                  - name: FUSEBOX_POD_IP
                    valueFrom: {fieldRef: {fieldPath: status.podIP}}
                  imagePullPolicy: Never
                  lifecycle:
                    preStop: {exec: {command: [/fusebox/bin/fusebox-run, --prestop]}}
                  ports:
                  - {name: fusebox-peers, containerPort: 7946}
                  - {name: fusebox-health, containerPort: 7118}
                  readinessProbe:
                    failureThreshold: 1
                    httpGet: {path: /readyz, port: 7118}
                    periodSeconds: 1
                    timeoutSeconds: 60
                  resources:
                    limits: {memory: 128Mi}
                    requests: {cpu: 100m, memory: 96Mi}
                  restartPolicy: Always
                  securityContext:
                    allowPrivilegeEscalation: false
                    capabilities: {drop: [ALL]}
                    readOnlyRootFilesystem: true
                    runAsNonRoot: true
                    seccompProfile: {type: RuntimeDefault}
                  startupProbe:
                    exec: {command: [/fusebox/bin/probe, "7118"]}
                    failureThreshold: 60
                    periodSeconds: 1
                    timeoutSeconds: 5
                  volumeMounts:
                  - {name: fusebox-state, mountPath: /var/lib/fusebox}
                  - {name: fusebox-files, mountPath: /var/run/fusebox}
                  - name: fusebox-state
                    mountPath: /var/run/secrets/kubernetes.io/serviceaccount
                    readOnly: true
                    subPath: none
                  - name: fusebox-identity
                    mountPath: /var/run/secrets/fusebox.dev
                    readOnly: true
                volumes:
                - {name: fusebox-state, emptyDir: {sizeLimit: 16Mi}}
                - {name: fusebox-files, emptyDir: {sizeLimit: 16Mi}}
                - name: fusebox-identity
                  projected:
                    sources:
                    - serviceAccountToken: {audience: fusebox.dev, expirationSeconds: 3600, path: token}
                    - {configMap: {name: fusebox-authorities, optional: true}}
