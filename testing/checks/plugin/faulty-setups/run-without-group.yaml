apiVersion: batch/v1
kind: Job
metadata:
  name: finetune
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 4
  template:
    metadata:
      labels:
        fusebox.dev/run: torchrun
    spec:
      restartPolicy: Never
      containers:
      - name: trainer
        image: registry.example/team/train:1
        command: [torchrun, --nproc-per-node=8, train.py]
        resources:
          limits: {nvidia.com/gpu: 8}
