# deploy/samples/pytorch.yaml as a StatefulSet, for work that never ends. Written by tools/generate from that file.
# The label fusebox.dev/inject needs Kubernetes >= 1.36. Before that, add deploy/sidecar-snippet.yaml as in run.yaml.
# Replacing pods needs the chart's value podActions.enabled=true.
# train.py was tested with Debian's PyTorch 1.13 on CPUs. The image named below has not been tested.
#   kubectl apply -f deploy/samples/pytorch-statefulset.yaml
#   kubectl -n fusebox-pytorch logs -l app=train -f --prefix
apiVersion: v1
kind: Namespace
metadata:
  name: fusebox-pytorch
  labels:
    fusebox.dev/inject: "true"
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: train
  namespace: fusebox-pytorch
spec:
  selector:
    matchLabels:
      app: train
  # train.py works with any number of ranks, so the remaining ones continue while others are replaced.
  elastic: true
  remediation:
    mode: Enforce
    replace: true   # a frozen pod, or one on a lost node, gets a successor
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: train
  namespace: fusebox-pytorch
data:
  train.py: |
    import os
    import torch
    import torch.distributed as dist
    from torch.nn.parallel import DistributedDataParallel

    CHECKPOINT = "/checkpoints/model.pt"

    dist.init_process_group("gloo")
    model = torch.nn.Sequential(torch.nn.Linear(64, 64), torch.nn.ReLU(), torch.nn.Linear(64, 1))
    step = torch.zeros(1, dtype=torch.long)
    if os.path.exists(CHECKPOINT):
        saved = torch.load(CHECKPOINT)
        model.load_state_dict(saved["model"])
        step += saved["step"]

    # A new pod has no checkpoint: all take that of the rank that came farthest.
    steps = [torch.zeros_like(step) for _ in range(dist.get_world_size())]
    dist.all_gather(steps, step)
    newest = int(torch.cat(steps).argmax())
    for tensor in [step, *model.state_dict().values()]:
        dist.broadcast(tensor, newest)

    parallel = DistributedDataParallel(model)
    optimizer = torch.optim.SGD(parallel.parameters(), lr=0.01)
    while step < 1_000_000:
        data = torch.randn(32, 64)
        loss = torch.nn.functional.mse_loss(parallel(data), data.sum(1, keepdim=True))
        optimizer.zero_grad()
        loss.backward()
        optimizer.step()
        step += 1
        if step % 100 == 0:
            torch.save({"model": model.state_dict(), "step": step}, CHECKPOINT + ".new")
            os.replace(CHECKPOINT + ".new", CHECKPOINT)
            print(f"step {int(step)}, rank {dist.get_rank()} of {dist.get_world_size()}, loss {loss.item():.4f}", flush=True)
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: train
  namespace: fusebox-pytorch
spec:
  serviceName: train
  replicas: 4
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: train}}
  template:
    metadata:
      labels:
        app: train
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 5
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app: train
      containers:
      - name: train
        image: pytorch/pytorch:2.7.1-cuda12.6-cudnn9-runtime
        command: [/var/run/fusebox/bin/fusebox-run, --torchrun, --watch-ranks, --, python, /train/train.py]
        env:
        - {name: OMP_NUM_THREADS, value: "1"}
        # PyTorch looks up the user's name, and the image has none for the user ID below.
        - {name: USER, value: train}
        resources:
          requests: {cpu: 100m, memory: 256Mi}
          limits: {memory: 2Gi}
        securityContext:
          runAsNonRoot: true
          runAsUser: 65532
          runAsGroup: 65532
          allowPrivilegeEscalation: false
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - {name: train, mountPath: /train, readOnly: true}
        - {name: checkpoints, mountPath: /checkpoints}
      volumes:
      - name: train
        configMap: {name: train}
      # Lasts as long as the pod. The other ranks have the same checkpoint.
      - name: checkpoints
        emptyDir: {sizeLimit: 1Gi}
