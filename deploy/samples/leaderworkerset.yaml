# A LeaderWorkerSet (leaderworkerset.x-k8s.io): one leader and two workers that live and die together.
# docs/guides/controllers.md explains the settings, and how to allow the repair of a lost node.
# Each further replica needs a FailureGroup of its own, with group-index 1, 2 and so on.
#   kubectl create namespace jobs && kubectl label namespace jobs fusebox.dev/inject=true
#   kubectl -n jobs apply -f deploy/samples/leaderworkerset.yaml
#   kubectl -n jobs logs -l leaderworkerset.sigs.k8s.io/name=serve -f --prefix
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: serve-0
spec:
  selector:
    matchLabels:
      leaderworkerset.sigs.k8s.io/name: serve
      leaderworkerset.sigs.k8s.io/group-index: "0"
  minMembers: 3
---
apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata:
  name: serve
spec:
  replicas: 1
  # Keep this default. With LeaderReady, the leader would wait for workers that are never created.
  startupPolicy: LeaderCreated
  leaderWorkerTemplate:
    size: 3
    # Keep this default: the operator repairs these pods only when their node is dead. fusebox-run starts a failed
    # command again inside its container, which does not make the controller recreate the group.
    restartPolicy: RecreateGroupOnPodRestart
    workerTemplate:
      spec:
        containers:
        - name: serve
          image: python:3.13-slim
          # Put fusebox-run in front of your command.
          command: [/var/run/fusebox/bin/fusebox-run, --torchrun, --restarts=3, --, python, /program/serve.py]
          # Without this probe, a replica counts as ready while its commands wait for their group.
          readinessProbe:
            httpGet: {port: 8080}
            periodSeconds: 2
          # Give this container no liveness probe: the kubelet does not see a restart by fusebox-run, and would kill the
          # server while it loads again. Check the server with spec.detection.application of the FailureGroup instead.
          resources:
            requests: {cpu: 20m, memory: 32Mi}
          volumeMounts:
          - {name: program, mountPath: /program}
        volumes:
        - name: program
          configMap: {name: serve}
        # A repair needs witnesses on two other nodes.
        topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {leaderworkerset.sigs.k8s.io/name: serve}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: serve
data:
  serve.py: |
    # Stands for a model server: the ranks meet at rank 0, stay in touch, and answer on port 8080.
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
            peer.sendall(b".")
        if not all(peer.recv(1) for peer in peers):
            raise ConnectionError("Connection closed by peer")

    def answer(server):
        while True:
            with server.accept()[0] as client:
                try:
                    client.recv(4096)
                    client.sendall(b"HTTP/1.0 200 OK\r\n\r\nready\n")
                except OSError:
                    pass

    peers = connect()
    exchange(peers)
    print(f"rank {RANK} of {SIZE} runs", flush=True)
    threading.Thread(target=answer, args=[socket.create_server(("", 8080))], daemon=True).start()
    while True:
        time.sleep(1)
        exchange(peers)
