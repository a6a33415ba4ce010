# A PyTorchJob of Kubeflow's training operator (kubeflow.org) whose three pods live and die together.
# Fusebox needs only the two labels on the pod template. docs/workloads/kubeflow.md explains the other settings.
#   kubectl create namespace jobs
#   kubectl -n jobs apply -f deploy/samples/pytorchjob.yaml
#   kubectl -n jobs logs -l training.kubeflow.org/job-name=train -f --prefix
apiVersion: kubeflow.org/v1
kind: PyTorchJob
metadata:
  name: train
spec:
  runPolicy:
    # Counts the restarts of all containers in the running pods, also the agents'. An eviction costs none.
    # Only this limit ends a job with a bug, because a PyTorchJob cannot make one exit code fatal.
    backoffLimit: 5
    # Without this, the pods of a failed job go on running.
    cleanPodPolicy: Running
  pytorchReplicaSpecs:
    Master:
      replicas: 1
      restartPolicy: OnFailure
      template: &pod
        metadata:
          labels:
            fusebox.dev/group: unattended
            fusebox.dev/run: torchrun
        spec:
          # The program's time to end, also before a restart. Set it to twice your slowest save.
          terminationGracePeriodSeconds: 10
          containers:
          - name: pytorch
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
              matchLabels: {training.kubeflow.org/job-name: train}
    Worker:
      replicas: 2
      restartPolicy: OnFailure
      template: *pod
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
