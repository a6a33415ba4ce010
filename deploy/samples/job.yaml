# An Indexed Job under torchrun. It needs tutorial/train.py in the ConfigMap train; see docs/workloads/job.md.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: checkpoints
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 1Gi}
---
# Gives rank 0 the name train-0.train.
apiVersion: v1
kind: Service
metadata:
  name: train
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {job-name: train}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: train
spec:
  completionMode: Indexed
  completions: 2
  parallelism: 2
  # Each rank has its own limit and back-off. A killed container uses one retry, and nothing gives it back.
  backoffLimitPerIndex: 25
  maxFailedIndexes: 0
  # An evicted pod does not count against that limit.
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions: [{type: DisruptionTarget, status: "True"}]
    # With 119, Fusebox gives up a job that keeps failing. That ends it, whatever retries are left.
    - action: FailJob
      onExitCodes: {operator: In, values: [119]}
  template:
    metadata:
      labels:
        fusebox.dev/group: unattended
        fusebox.dev/run: torchrun
    spec:
      subdomain: train
      restartPolicy: Never
      # The program's time to end, also before a restart. Set it to twice your slowest save.
      terminationGracePeriodSeconds: 10
      containers:
      - name: train
        image: pytorch.test/pytorch:cpu
        command: [torchrun, --nproc-per-node=1, /program/train.py]
        # With its own ranks, the job also starts while Fusebox's operator is down.
        env:
        - name: PET_NODE_RANK
          valueFrom: {fieldRef: {fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']"}}
        - {name: PET_NNODES, value: "2"}
        - {name: PET_MASTER_ADDR, value: train-0.train}
        - {name: PET_MASTER_PORT, value: "29500"}
        - {name: STEPS, value: "300"}
        resources:
          requests: {cpu: 100m, memory: 512Mi}
        volumeMounts:
        - {name: program, mountPath: /program}
        - {name: checkpoints, mountPath: /checkpoints}
      volumes:
      - name: program
        configMap: {name: train}
      - name: checkpoints
        persistentVolumeClaim: {claimName: checkpoints}
