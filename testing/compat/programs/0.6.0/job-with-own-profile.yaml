# A labelled job with a profile of its own. The file /dev/shm/fail makes a pod's program fail once.
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroupProfile
metadata:
  name: repaired
spec:
  detection:
    suspicionTimeoutMilliseconds: 10000
    unresponsiveTimeoutMilliseconds: 60000
    refusedTimeoutMilliseconds: 0
  remediation:
    mode: Enforce
    podAction: Evict
---
apiVersion: batch/v1
kind: Job
metadata:
  name: train
spec:
  completionMode: Indexed
  completions: 2
  parallelism: 2
  backoffLimit: 0
  template:
    metadata:
      labels:
        fusebox.dev/group: repaired
        fusebox.dev/run: torchrun
    spec:
      restartPolicy: Never
      containers:
      - name: train
        image: busybox:1.37
        command:
        - sh
        - -c
        - |
          echo "rank $RANK of $WORLD_SIZE starts in epoch $FUSEBOX_EPOCH"
          until rm /dev/shm/fail 2>/dev/null; do sleep 1; done
          echo "ValueError: a bad batch" >&2
          exit 3
