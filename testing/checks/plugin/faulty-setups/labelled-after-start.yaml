apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: train
spec:
  replicas: 2
  serviceName: train
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: train}
  template:
    metadata:
      labels:
        app: train
        fusebox.dev/group: training
        fusebox.dev/run: plain
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: trainer
        image: busybox:1.37
        command: [sleep, "3600"]
