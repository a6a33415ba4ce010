# Busy loops, as batch jobs are: each takes what it gets of its node's processors. Their number and their time are set by who applies this.
apiVersion: v1
kind: Namespace
metadata: {name: fusebox-neighbours}
---
apiVersion: batch/v1
kind: Job
metadata: {name: busy, namespace: fusebox-neighbours}
spec:
  parallelism: 6
  completions: 6
  backoffLimit: 0
  template:
    metadata:
      labels: {app: busy}
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 0
      activeDeadlineSeconds: 600
      automountServiceAccountToken: false
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app: busy}
      containers:
      - name: busy
        image: busybox.test/busybox:1
        imagePullPolicy: Never
        command: ["/bin/sh", "-c", "while :; do :; done"]
        resources: {requests: {cpu: 200m}}
