# An unattended job with one pod for each node. The file /dev/shm/fail makes a pod's program fail once, with
# the exit code that the file holds.
apiVersion: batch/v1
kind: Job
metadata:
  name: train
spec:
  completionMode: Indexed
  completions: 2
  parallelism: 2
  backoffLimitPerIndex: 25
  maxFailedIndexes: 0
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions: [{type: DisruptionTarget}]
    - action: FailJob
      onExitCodes: {operator: In, values: [119]}
  template:
    metadata:
      labels:
        fusebox.dev/group: unattended
        fusebox.dev/run: torchrun
    spec:
      restartPolicy: Never
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {job-name: train}
      containers:
      - name: train
        image: busybox:1.37
        command:
        - sh
        - -c
        - |
          echo "rank $RANK of $WORLD_SIZE starts in epoch $FUSEBOX_EPOCH"
          until read -r code 2>/dev/null </dev/shm/fail; do sleep 1; done
          rm /dev/shm/fail
          echo "ValueError: a bad batch" >&2
          exit "$code"
