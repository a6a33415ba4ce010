apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shards
spec:
  replicas: 2
  serviceName: shards
  selector:
    matchLabels: {app: shards}
  template:
    metadata:
      labels:
        app: shards
        fusebox.dev/group: serving
        fusebox.dev/run: plain
    spec:
      containers:
      - name: server
        image: registry.example/team/serve:1
        command: [python, -m, serve, --tensor-parallel-size=16]
        readinessProbe:
          httpGet: {path: /health, port: 8000}
        resources:
          limits: {nvidia.com/gpu: 8}
