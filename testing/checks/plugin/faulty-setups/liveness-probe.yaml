apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata:
  name: chat
spec:
  replicas: 2
  leaderWorkerTemplate:
    size: 4
    workerTemplate:
      metadata:
        labels:
          fusebox.dev/group: serving
          fusebox.dev/run: plain
      spec:
        containers:
        - name: server
          image: registry.example/team/serve:1
          command: [python, -m, serve, --node-rank=$(LWS_WORKER_INDEX)]
          startupProbe:
            httpGet: {path: /health, port: 8000}
            failureThreshold: 180
          livenessProbe:
            httpGet: {path: /health, port: 8000}
            initialDelaySeconds: 900
            periodSeconds: 20
          resources:
            limits: {nvidia.com/gpu: 8}
