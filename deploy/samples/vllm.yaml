# vLLM under a LeaderWorkerSet (leaderworkerset.x-k8s.io): two replicas, each of two pods with one GPU.
# Fusebox needs only the label on both pod templates. docs/workloads/leaderworkerset.md explains the other settings.
#   kubectl create namespace jobs
#   kubectl -n jobs apply -f deploy/samples/vllm.yaml
#   kubectl -n jobs get endpointslices -l kubernetes.io/service-name=llm-leaders
apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata:
  # A Service whose name begins with vllm would set variables that vLLM takes for its own.
  name: llm
spec:
  replicas: 2
  leaderWorkerTemplate:
    size: 2
    restartPolicy: RecreateGroupOnPodRestart
    leaderTemplate:
      metadata:
        labels:
          fusebox.dev/group: serving
      spec:
        containers:
        - name: vllm
          image: vllm/vllm-openai:v0.36.0
          command:
          - vllm
          - serve
          - distilbert/distilgpt2
          - --pipeline-parallel-size=$(LWS_GROUP_SIZE)
          - --nnodes=$(LWS_GROUP_SIZE)
          - --node-rank=$(LWS_WORKER_INDEX)
          - --master-addr=$(LWS_LEADER_ADDRESS)
          - --port=8080
          # By default, vLLM aborts its requests at SIGTERM. This time and the hook's fit into the grace period of 30 s.
          - --shutdown-timeout=20
          # The Service sends requests for a moment after the pod's deletion has begun.
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          # Fusebox knows whether the replica is whole. Only this probe knows whether the model is loaded.
          readinessProbe:
            tcpSocket: {port: 8080}
            initialDelaySeconds: 15
            periodSeconds: 10
          resources:
            limits: {nvidia.com/gpu: 1}
          volumeMounts:
          - {name: shared-memory, mountPath: /dev/shm}
        volumes:
        - name: shared-memory
          emptyDir: {medium: Memory}
    workerTemplate:
      metadata:
        labels:
          fusebox.dev/group: serving
      spec:
        containers:
        - name: vllm
          image: vllm/vllm-openai:v0.36.0
          command:
          - vllm
          - serve
          - distilbert/distilgpt2
          - --pipeline-parallel-size=$(LWS_GROUP_SIZE)
          - --nnodes=$(LWS_GROUP_SIZE)
          - --node-rank=$(LWS_WORKER_INDEX)
          - --master-addr=$(LWS_LEADER_ADDRESS)
          - --headless
          resources:
            limits: {nvidia.com/gpu: 1}
          volumeMounts:
          - {name: shared-memory, mountPath: /dev/shm}
        volumes:
        - name: shared-memory
          emptyDir: {medium: Memory}
---
apiVersion: v1
kind: Service
metadata:
  name: llm-leaders
spec:
  selector:
    leaderworkerset.sigs.k8s.io/name: llm
    leaderworkerset.sigs.k8s.io/worker-index: "0"
  ports:
  - port: 8080
