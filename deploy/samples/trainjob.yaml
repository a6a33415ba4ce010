# A TrainJob of Kubeflow Trainer (trainer.kubeflow.org) whose three pods live and die together.
# Fusebox needs only the two labels on the pod template. docs/workloads/kubeflow.md explains the other settings.
#   kubectl create namespace jobs
#   kubectl -n jobs apply -f deploy/samples/trainjob.yaml
#   kubectl -n jobs logs -l jobset.sigs.k8s.io/jobset-name=train -f --prefix
apiVersion: trainer.kubeflow.org/v1alpha1
kind: TrainingRuntime
metadata:
  name: train
spec:
  mlPolicy:
    torch: {}
  template:
    spec:
      failurePolicy:
        # Each killed container uses one restart, and nothing gives it back.
        maxRestarts: 100
        rules:
        - {name: givenUp, action: FailJobSet, onJobFailureReasons: [PodFailurePolicy]}
      replicatedJobs:
      - name: node
        template:
          metadata:
            labels:
              trainer.kubeflow.org/trainjob-ancestor-step: trainer
          spec:
            # A failed pod fails the Job, and the JobSet starts all pods again.
            backoffLimitPerIndex: 0
            maxFailedIndexes: 0
            # An evicted pod is replaced alone, and does not fail the Job.
            podFailurePolicy:
              rules:
              - action: Ignore
                onPodConditions: [{type: DisruptionTarget, status: "True"}]
              # With 119, Fusebox gives up a job that keeps failing. That ends it, whatever restarts are left.
              - action: FailJob
                onExitCodes: {operator: In, values: [119]}
            template:
              metadata:
                # A TrainJob's own labels do not reach its pods, so these belong in the runtime.
                labels:
                  fusebox.dev/group: unattended
                  fusebox.dev/run: torchrun
              spec:
                # The program's time to end, also before a restart. Set it to twice your slowest save.
                terminationGracePeriodSeconds: 10
                restartPolicy: Never
                containers:
                - name: node
                  image: python:3.15-slim
                  command: [python, /program/train.py]
                  resources:
                    requests: {cpu: 20m, memory: 32Mi}
                  volumeMounts:
                  - {name: program, mountPath: /program}
                volumes:
                - name: program
                  configMap: {name: train}
                # A lost node then takes as few pods as possible.
                topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: kubernetes.io/hostname
                  whenUnsatisfiable: ScheduleAnyway
                  labelSelector:
                    matchLabels: {jobset.sigs.k8s.io/jobset-name: train}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: train
data:
  train.py: |
    # Stands for a training program: the ranks meet at rank 0, and make steps together for a quarter of an hour.
    # `touch /tmp/fail` in a pod makes its rank fail once.
    import os, signal, socket, sys, time

    RANK, SIZE = int(os.environ["RANK"]), int(os.environ["WORLD_SIZE"])
    MASTER = os.environ["MASTER_ADDR"], int(os.environ["MASTER_PORT"])
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))

    def connect():
        if RANK == 0:
            server = socket.create_server(("", MASTER[1]))
            return [server.accept()[0] for _ in range(SIZE - 1)]
        while True:
            try:
                return [socket.create_connection(MASTER)]
            except OSError:
                time.sleep(0.2)

    def exchange(peers):
        for peer in peers:
            peer.sendall(b".")
        if not all(peer.recv(1) for peer in peers):
            raise ConnectionError("Connection closed by peer")

    peers = connect()
    exchange(peers)
    print(f"rank {RANK} of {SIZE} runs", flush=True)
    for step in range(900):
        time.sleep(1)
        if os.path.exists("/tmp/fail"):
            os.remove("/tmp/fail")
            raise RuntimeError("a bad batch")
        exchange(peers)
    print(f"rank {RANK} is done", flush=True)
---
apiVersion: trainer.kubeflow.org/v1alpha1
kind: TrainJob
metadata:
  name: train
spec:
  runtimeRef: {kind: TrainingRuntime, name: train}
  trainer:
    numNodes: 3
