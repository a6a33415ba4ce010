# A clustered service whose members watch each other, and whose dead nodes are cordoned; see docs/workloads/service.md.
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: store
spec:
  selector:
    matchLabels: {app: store}
  minMembers: 2
  remediation:
    mode: Enforce
    podAction: None
    nodeAction: Cordon
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: store
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: store}
  template:
    metadata:
      labels:
        app: store
        fusebox.dev/inject: "true"
    spec:
      terminationGracePeriodSeconds: 5
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: store}
      containers:
      - name: store
        image: python:3.13-slim
        command:
        - python
        - -c
        - |
          from urllib.request import urlopen
          for line in urlopen("http://127.0.0.1:7117/v1/events"):
              print(line.decode(), end="", flush=True)
