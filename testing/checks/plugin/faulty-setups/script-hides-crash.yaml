apiVersion: batch/v1
kind: Job
metadata:
  name: pretrain
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 4
  template:
    metadata:
      labels:
        fusebox.dev/group: training
        fusebox.dev/run: torchrun
    spec:
      restartPolicy: Never
      containers:
      - name: trainer
        image: registry.example/team/train:1
        command: [bash, -c]
        args:
        - |
          export NCCL_DEBUG=INFO
          mkdir -p /logs
          echo "Starting on $(hostname)"
          torchrun --nproc-per-node=8 \
            train.py --resume 2>&1 | tee /logs/train.log
          echo "Training has finished"
        resources:
          limits: {nvidia.com/gpu: 8}
