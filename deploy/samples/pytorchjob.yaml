# A PyTorchJob of Kubeflow's training operator (kubeflow.org/v1) whose pods live and die together.
# Apply it to a namespace with the label fusebox.dev/inject=true.
# This is a template: use your own image and program. The image below has no train.py, and has not been tested.
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: train
spec:
  selector:
    matchLabels:
      training.kubeflow.org/job-name: train
  minMembers: 4
  # Patient settings: a hiccup costs the job nothing, and a killed pod is known at once. See docs/guides/tuning.md.
  detection:
    suspicionTimeoutMilliseconds: 10000      # a pod without network
    unresponsiveTimeoutMilliseconds: 60000   # a frozen pod, or an agent that stalls or restarts
    refusedTimeoutMilliseconds: 0            # a killed pod
---
apiVersion: kubeflow.org/v1
kind: PyTorchJob
metadata:
  name: train
spec:
  pytorchReplicaSpecs:
    Master:
      replicas: 1
      restartPolicy: OnFailure
      template:
        spec:
          containers:
          - name: pytorch
            image: pytorch/pytorch:2.7.1-cuda12.6-cudnn9-runtime
            # Put fusebox-run in front of your command.
            command: [/var/run/fusebox/bin/fusebox-run, --torchrun, --wait-for-all, --, python, train.py]
    Worker:
      replicas: 3
      restartPolicy: OnFailure
      template:
        spec:
          containers:
          - name: pytorch
            image: pytorch/pytorch:2.7.1-cuda12.6-cudnn9-runtime
            command: [/var/run/fusebox/bin/fusebox-run, --torchrun, --wait-for-all, --, python, train.py]
