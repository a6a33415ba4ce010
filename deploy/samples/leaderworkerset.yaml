# A LeaderWorkerSet (leaderworkerset.x-k8s.io): one leader and two workers that live and die together.
# Its program restarts inside its pods, for which it has both labels. For a real model server, start from vllm.yaml, which has
# only the first. docs/workloads/leaderworkerset.md explains the choice and the other settings.
#   kubectl create namespace jobs
#   kubectl -n jobs apply -f deploy/samples/leaderworkerset.yaml
#   kubectl -n jobs logs -l leaderworkerset.sigs.k8s.io/name=serve -f --prefix
apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata:
  name: serve
spec:
  replicas: 1
  # Keep this default. With LeaderReady, Fusebox cannot take a broken replica out of its Service.
  startupPolicy: LeaderCreated
  leaderWorkerTemplate:
    size: 3
    # Keep this default: the operator repairs these pods only when their node is dead. fusebox-run starts a failed
    # command again inside its container, which does not make the controller recreate the group.
    restartPolicy: RecreateGroupOnPodRestart
    workerTemplate:
      metadata:
        labels:
          fusebox.dev/group: serving
          fusebox.dev/run: torchrun
      spec:
        # The program's time to end, also when it is restarted after a failure.
        terminationGracePeriodSeconds: 10
        containers:
        - name: serve
          image: python:3.15-slim
          command: [python, /program/serve.py]
          # With its own ranks, the server also starts while Fusebox's operator is down.
          env:
          - {name: RANK, value: $(LWS_WORKER_INDEX)}
          - {name: WORLD_SIZE, value: $(LWS_GROUP_SIZE)}
          - {name: MASTER_ADDR, value: $(LWS_LEADER_ADDRESS)}
          - {name: MASTER_PORT, value: "29500"}
          # Fusebox knows whether the group is whole. Only this probe knows whether the server has loaded its model.
          readinessProbe:
            httpGet: {port: 8080, path: /health}
            periodSeconds: 2
          # A server with a liveness probe should not have the label fusebox.dev/run. The kubelet does not see a restart
          # by fusebox-run, and would kill the server while it loads again.
          resources:
            requests: {cpu: 20m, memory: 32Mi}
          volumeMounts:
          - {name: program, mountPath: /program}
        volumes:
        - name: program
          configMap: {name: serve}
        # A repair needs witnesses on other nodes.
        topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {leaderworkerset.sigs.k8s.io/name: serve}
---
apiVersion: v1
kind: Service
metadata:
  name: serve-leaders
spec:
  selector:
    leaderworkerset.sigs.k8s.io/name: serve
    leaderworkerset.sigs.k8s.io/worker-index: "0"
  ports:
  - port: 8080
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: serve
data:
  serve.py: |
    # Stands for a model server: a request on port 8080 needs a step of all ranks, but /health does not.
    import os, signal, socket, sys, threading, time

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
            peer.sendall(bytes(256))
        if not all(peer.recv(256, socket.MSG_WAITALL) for peer in peers):
            raise ConnectionError("Connection closed by peer")

    def answer(client):
        with client:
            if b"/health" not in client.recv(4096):
                with step:
                    step.wait()
            client.sendall(b"HTTP/1.0 200 OK\r\n\r\ndone\n")

    def accept(server):
        while True:
            threading.Thread(target=answer, args=[server.accept()[0]], daemon=True).start()

    step = threading.Condition()
    peers = connect()
    exchange(peers)
    print(f"rank {RANK} of {SIZE} runs", flush=True)
    threading.Thread(target=accept, args=[socket.create_server(("", 8080))], daemon=True).start()
    while True:
        time.sleep(0.2)
        exchange(peers)
        with step:
            step.notify_all()
