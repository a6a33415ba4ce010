apiVersion: trainer.kubeflow.org/v1alpha1
kind: ClusterTrainingRuntime
metadata:
  name: torch-protected
spec:
  mlPolicy:
    numNodes: 1
    torch: {}
  template:
    spec:
      replicatedJobs:
      - name: node
        template:
          metadata:
            labels:
              trainer.kubeflow.org/trainjob-ancestor-step: trainer
              fusebox.dev/group: training
              fusebox.dev/run: torchrun
          spec:
            template:
              spec:
                containers:
                - name: node
                  image: registry.example/team/train:1
                  command: [torchrun, train.py]
