apiVersion: batch/v1
kind: Job
metadata:
  name: train
spec:
  completionMode: Indexed
  completions: 2
  parallelism: 2
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions: [{type: DisruptionTarget, status: "True"}]
  template:
    metadata:
      labels:
        fusebox.dev/group: unattended
        fusebox.dev/run: torchrun
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
      - name: trainer
        image: busybox:1.37
        command: [sleep, "3600"]
