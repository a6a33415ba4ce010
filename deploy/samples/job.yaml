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
      restartPolicy: Never
      # The program's time to end, also before a restart. Raise it above your slowest save.
      terminationGracePeriodSeconds: 10
      containers:
      - name: train
        image: pytorch.test/pytorch:cpu
        command: [torchrun, --nproc-per-node=1, /program/train.py]
        env:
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
