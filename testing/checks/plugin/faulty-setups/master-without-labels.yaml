apiVersion: kubeflow.org/v1
kind: PyTorchJob
metadata:
  name: finetune
spec:
  pytorchReplicaSpecs:
    Master:
      replicas: 1
      restartPolicy: OnFailure
      template:
        spec:
          containers:
          - name: pytorch
            image: registry.example/team/train:1
            command: [torchrun, train.py]
    Worker:
      replicas: 3
      restartPolicy: OnFailure
      template:
        metadata:
          labels:
            fusebox.dev/group: training
            fusebox.dev/run: torchrun
        spec:
          containers:
          - name: pytorch
            image: registry.example/team/train:1
            command: [torchrun, train.py]
