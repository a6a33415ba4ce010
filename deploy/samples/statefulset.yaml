# A StatefulSet whose programs start and restart together; see docs/workloads/job.md.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shards
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: shards}
  template:
    metadata:
      labels:
        app: shards
        fusebox.dev/group: unattended
        fusebox.dev/run: plain
    spec:
      terminationGracePeriodSeconds: 10
      containers:
      - name: shard
        image: python:3.15-slim
        command:
        - sh
        - -c
        - |
          echo "shard $FUSEBOX_RANK of $FUSEBOX_WORLD_SIZE runs in epoch $FUSEBOX_EPOCH"
          until rm /tmp/fail 2>/dev/null; do sleep 1; done
          exit 1
