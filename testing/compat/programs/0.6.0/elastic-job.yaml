# A job that may go on with two of its three pods, in a hand-written group.
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: elastic
spec:
  selector:
    matchLabels:
      app: elastic
  minMembers: 2
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: elastic
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: elastic
  template:
    metadata:
      labels:
        app: elastic
        fusebox.dev/inject: "true"
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: train
        image: busybox:1.37
        command:
        - /var/run/fusebox/bin/fusebox-run
        - --
        - sh
        - -c
        - |
          echo "rank $FUSEBOX_RANK of $FUSEBOX_WORLD_SIZE starts in epoch $FUSEBOX_EPOCH"
          exec sleep 3600
