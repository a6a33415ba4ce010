apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata:
  name: pretrain
  labels:
    kueue.x-k8s.io/queue-name: research
    fusebox.dev/group: training
    fusebox.dev/run: torchrun
spec:
  failurePolicy:
    maxRestarts: 10
  replicatedJobs:
  - name: workers
    template:
      spec:
        completions: 8
        parallelism: 8
        backoffLimit: 0
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: trainer
              image: registry.example/team/train:1
              command: [torchrun, --nproc-per-node=8, train.py]
              resources:
                limits: {nvidia.com/gpu: 8}
