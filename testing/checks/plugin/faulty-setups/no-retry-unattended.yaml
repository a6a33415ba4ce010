apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata:
  name: pretrain
spec:
  replicatedJobs:
  - name: workers
    template:
      spec:
        completions: 8
        parallelism: 8
        backoffLimit: 0
        template:
          metadata:
            labels:
              fusebox.dev/group: unattended
              fusebox.dev/run: torchrun
          spec:
            restartPolicy: Never
            containers:
            - name: trainer
              image: registry.example/team/train:1
              command: [torchrun, --nproc-per-node=8, train.py]
              resources:
                limits: {nvidia.com/gpu: 8}
