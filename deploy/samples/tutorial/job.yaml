# The job of docs/start/tutorial.md. It needs train.py in the ConfigMap train.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: checkpoints
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 1Gi}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: train
spec:
  completionMode: Indexed
  completions: 3
  parallelism: 3
  backoffLimit: 100
  template:
    metadata:
      labels:
        fusebox.dev/group: unattended   # adds the agent, and makes the pods one group
        fusebox.dev/run: torchrun       # starts and restarts their commands together
    spec:
      restartPolicy: OnFailure
      terminationGracePeriodSeconds: 10
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {job-name: train}
      containers:
      - name: train
        image: pytorch.test/pytorch:cpu
        command: [python, /program/train.py]
        resources:
          requests: {cpu: 100m, memory: 512Mi}
        volumeMounts:
        - {name: program, mountPath: /program}
        - {name: checkpoints, mountPath: /checkpoints}
      volumes:
      - name: program
        configMap: {name: train}
      - name: checkpoints
        persistentVolumeClaim: {claimName: checkpoints}
