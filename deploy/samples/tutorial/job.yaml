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
# Gives rank 0 the name train-0.train.
apiVersion: v1
kind: Service
metadata:
  name: train
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {job-name: train}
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
      subdomain: train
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
        # With its own ranks, the job also starts while Fusebox's operator is down.
        env:
        - name: RANK
          valueFrom: {fieldRef: {fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']"}}
        - {name: WORLD_SIZE, value: "3"}
        - {name: MASTER_ADDR, value: train-0.train}
        - {name: MASTER_PORT, value: "29500"}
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
