apiVersion: batch/v1
kind: Job
metadata:
  name: train
spec:
  completionMode: Indexed
  completions: 2
  parallelism: 2
  template:
    metadata:
      labels:
        fusebox.dev/group: training
        fusebox.dev/run: torchrun
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
      - name: trainer
        image: busybox:1.37
        command: [sleep, "3600"]
