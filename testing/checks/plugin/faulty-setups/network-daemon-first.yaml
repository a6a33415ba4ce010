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
      - name: network-daemon
        image: registry.example/cloud/network-daemon:1
        command: [/bin/sh, -c]
        args: [exec /daemon/start --nics=8]
        securityContext:
          capabilities: {add: [NET_ADMIN]}
      - name: trainer
        image: registry.example/team/train:1
        command: [torchrun, --nproc-per-node=8, train.py]
        resources:
          limits: {nvidia.com/gpu: 8}
