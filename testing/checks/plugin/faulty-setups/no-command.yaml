apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata:
  name: chat
spec:
  replicas: 2
  leaderWorkerTemplate:
    size: 2
    restartPolicy: RecreateGroupOnPodRestart
    leaderTemplate:
      metadata:
        labels:
          fusebox.dev/group: serving
          fusebox.dev/run: plain
      spec:
        containers:
        - name: server
          image: registry.example/team/serve:1
          command: [python, -m, serve, --node-rank=0]
          resources:
            limits: {nvidia.com/gpu: 8}
    workerTemplate:
      metadata:
        labels:
          fusebox.dev/group: serving
          fusebox.dev/run: plain
      spec:
        containers:
        - name: server
          image: registry.example/team/serve:1
          args: [--node-rank=$(LWS_WORKER_INDEX), --leader=$(LWS_LEADER_ADDRESS)]
          resources:
            limits: {nvidia.com/gpu: 8}
