apiVersion: kubeflow.org/v1
kind: PyTorchJob
metadata: {name: never, annotations: {expected: "Error PodsNotReplaceable"}}
spec:
  pytorchReplicaSpecs:
    Worker:
      replicas: 2
      restartPolicy: Never
      template:
        metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
        spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: kubeflow.org/v1
kind: PyTorchJob
metadata: {name: elastic, annotations: {expected: "Error EndsAtReplacement"}}
spec:
  elasticPolicy: {maxRestarts: 3}
  pytorchReplicaSpecs:
    Worker:
      replicas: 2
      restartPolicy: Never
      template:
        metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
        spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: kubeflow.org/v1
kind: PyTorchJob
metadata: {name: on-failure}
spec:
  runPolicy: {backoffLimit: 3}
  pytorchReplicaSpecs:
    Worker:
      replicas: 2
      restartPolicy: OnFailure
      template:
        metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
        spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: kubeflow.org/v1
kind: PyTorchJob
metadata: {name: no-failed-pod, annotations: {expected: "Error PodsNotReplaceable"}}
spec:
  runPolicy: {backoffLimit: 0}
  pytorchReplicaSpecs:
    Worker:
      replicas: 2
      restartPolicy: OnFailure
      template:
        metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
        spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: kubeflow.org/v1
kind: TFJob
metadata: {name: only-watched, annotations: {expected: "Warning PodsNotReplaceable"}}
spec:
  tfReplicaSpecs:
    Worker:
      replicas: 2
      restartPolicy: OnFailure
      template:
        metadata: {labels: {fusebox.dev/group: unattended}}
        spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: in-order, annotations: {expected: "Error ReadinessNotApplied"}}
spec:
  replicas: 2
  template:
    metadata: {labels: {fusebox.dev/group: serving}}
    spec: {containers: [{name: app, command: [train]}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: parallel}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {containers: [{name: app, command: [train]}]}
