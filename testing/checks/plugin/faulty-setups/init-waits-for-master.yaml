apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata:
  name: pretrain
spec:
  replicatedJobs:
  - name: master
    template:
      spec:
        template:
          metadata:
            labels:
              fusebox.dev/group: training
              fusebox.dev/run: torchrun
          spec:
            containers:
            - name: trainer
              image: registry.example/team/train:1
              command: [torchrun, --nproc-per-node=8, train.py]
  - name: workers
    template:
      spec:
        completions: 3
        parallelism: 3
        template:
          metadata:
            labels:
              fusebox.dev/group: training
              fusebox.dev/run: torchrun
          spec:
            initContainers:
            - name: wait
              image: busybox:1.37
              command: [sh, -c, "until nc -z pretrain-master-0-0.pretrain 29500; do sleep 2; done"]
            containers:
            - name: trainer
              image: registry.example/team/train:1
              command: [torchrun, --nproc-per-node=8, train.py]
