# The profile and the JobSet of "Fusebox, tuned" in docs/start/comparison.md. They give up patience for speed:
# the job restarts if a pod is silent for 3 s, and its program has no time to save at SIGTERM.
# It needs Kubernetes 1.36, and a namespace that allows the profile unattended.
#   kubectl -n ml create configmap train --from-file=deploy/samples/tutorial/train.py
#   kubectl -n ml apply -f deploy/samples/tuned.yaml
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroupProfile
metadata:
  name: tuned
spec:
  extends: unattended
  detection:
    suspicionTimeoutMilliseconds: 3000
    unresponsiveTimeoutMilliseconds: 3000
    # A save that writes or computes shows life, and may take any time.
    hang: {burnWhenLifelessAfterSeconds: 15}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata:
  name: train
spec:
  failurePolicy:
    maxRestarts: 30
  replicatedJobs:
  - name: workers
    template:
      spec:
        completionMode: Indexed
        completions: 3
        parallelism: 3
        # An eviction restarts the JobSet at once. The Job itself would wait 10 s before it replaces the pod.
        backoffLimit: 0
        template:
          metadata:
            labels:
              fusebox.dev/group: tuned
              fusebox.dev/run: torchrun
            annotations:
              # A second process has imported PyTorch before each restart, which takes as much memory again.
              fusebox.dev/run-options: --warm
          spec:
            terminationGracePeriodSeconds: 1
            restartPolicy: Never
            containers:
            - name: train
              image: pytorch/pytorch:2.7.1-cuda12.6-cudnn9-runtime
              # Forked workers need not import PyTorch again.
              command: [torchrun, --nproc-per-node=2, --start-method=fork, --run-path, /program/train.py]
              # With its own ranks, the job also starts while Fusebox's operator is down.
              env:
              - name: PET_NODE_RANK
                valueFrom: {fieldRef: {fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']"}}
              - {name: PET_NNODES, value: "3"}
              - {name: PET_MASTER_ADDR, value: train-workers-0-0.train}
              - {name: PET_MASTER_PORT, value: "29500"}
              resources:
                requests: {cpu: 100m, memory: 1Gi}
              volumeMounts:
              - {name: program, mountPath: /program}
              - {name: checkpoints, mountPath: /checkpoints}
              # The kubelet restarts a killed pod in place, so the other pods stay, and keep their imports.
              # It does so also if the container keeps running out of memory, until Fusebox hands the job over.
              restartPolicy: Never
              restartPolicyRules:
              - action: RestartAllContainers
                exitCodes: {operator: In, values: [137]}
              # It also kills a frozen pod. The probe asks the agent, which answers while the program restarts.
              livenessProbe:
                httpGet: {path: /healthz, port: 7118}
                periodSeconds: 1
                failureThreshold: 3
            volumes:
            - name: program
              configMap: {name: train}
            - name: checkpoints
              persistentVolumeClaim: {claimName: checkpoints}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: checkpoints
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 1Gi}
