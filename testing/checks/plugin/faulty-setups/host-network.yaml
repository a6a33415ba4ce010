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
      hostNetwork: true
      hostIPC: true
      containers:
      - name: trainer
        image: registry.example/team/train:1
        command: [torchrun, --nproc-per-node=8, train.py]
        resources:
          limits: {nvidia.com/gpu: 8, rdma/hca: 1}
