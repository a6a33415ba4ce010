apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shards
spec:
  replicas: 2
  serviceName: shards
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: shards}
  template:
    metadata:
      labels:
        app: shards
        fusebox.dev/group: serving
        fusebox.dev/run: plain
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: server
        image: busybox:1.37
        command: [sleep, "3600"]
