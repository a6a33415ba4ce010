# A clustered service whose failed pods are restarted, and whose dead nodes are cordoned; see docs/start/quickstart.md.
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: store
spec:
  selector:
    matchLabels: {app: store}
  remediation:
    mode: Enforce
    podAction: Restart
    nodeAction: Cordon
    actOnPeersOnly: true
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
      # These two let kubectl exec freeze the whole pod, with its agent. Your own service needs neither.
      shareProcessNamespace: true
      securityContext: {runAsUser: 65532}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: store}
      containers:
      # Stands in for your server, and prints its agent's events.
      - name: store
        image: busybox:1.37
        command: [sh, -c, "while true; do wget -qO- http://127.0.0.1:7117/v1/events; sleep 1; done"]
