# Checks on your GPUs whether Fusebox names a hung rank. Two pods with one GPU each train a small model, hang in three
# ways, and print a table of what was named. That takes about two minutes, and the Job fails if a name is missing or wrong.
# On GPUs it then captures a CUDA graph with a send, which must run undisturbed.
# It has run only on CPUs with gloo, and not with the image below. Put your own image there: it needs only PyTorch.
#   kubectl apply -f deploy/samples/hang-check.yaml
#   kubectl logs -f job/hang-check --pod-running-timeout=20m
#   kubectl delete -f deploy/samples/hang-check.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: hang-check
spec:
  completionMode: Indexed
  completions: 2
  parallelism: 2
  backoffLimit: 0
  # Frees the GPUs whatever happens.
  activeDeadlineSeconds: 1800
  template:
    metadata:
      labels:
        fusebox.dev/group: training
    spec:
      restartPolicy: Never
      containers:
      - name: check
        image: pytorch/pytorch:2.9.1-cuda12.8-cudnn9-runtime
        # The label fusebox.dev/run would repeat a failed check three times.
        command: [/var/run/fusebox/bin/fusebox-run, --torchrun, --watch-ranks, --restarts=0, --wait=20m, --]
        args: [python3, -u, /program/check.py]
        resources:
          # Without this line, the check runs on CPUs with gloo. Add what your jobs request for InfiniBand.
          limits: {nvidia.com/gpu: 1}
        volumeMounts:
        - {name: program, mountPath: /program}
      volumes:
      - name: program
        configMap: {name: hang-check}
      tolerations:
      - {key: nvidia.com/gpu, operator: Exists}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: hang-check
data:
  train.py: |
    # Trains, and announces each hang to check.py. SIGCONT ends a hang.
    import ctypes, json, os, signal, time
    import torch
    import torch.distributed as dist

    HANGS = [
        ("sleeps", 1, lambda: time.sleep(0.5)),
        ("holds the GIL", 0, lambda: ctypes.PyDLL(None).sleep(120)),
        ("is stopped", 1, lambda: os.kill(os.getpid(), signal.SIGSTOP)),
    ]
    device, backend = ("cuda:0", "nccl") if torch.cuda.is_available() else ("cpu", "gloo")
    dist.init_process_group(backend)
    print(f"PyTorch {torch.__version__} with {backend}")
    pids = [None] * dist.get_world_size()
    dist.all_gather_object(pids, os.getpid())
    model = torch.nn.parallel.DistributedDataParallel(torch.nn.Linear(64, 1).to(device))
    optimizer = torch.optim.SGD(model.parameters(), lr=0.01)
    released = []
    signal.signal(signal.SIGCONT, lambda *_: released.append(True))

    def train():
        for _ in range(120):
            optimizer.zero_grad()
            loss = model(torch.randn(32, 64, device=device)).square().mean()
            loss.backward()
            optimizer.step()
            loss.item()
            time.sleep(0.1)

    train()
    for how, rank, hang in HANGS:
        released.clear()
        print("next:", json.dumps([how, rank, pids[rank]]))
        while rank == dist.get_rank() and not released:
            hang()
        train()

    # The probe must not disturb the capture of a graph. The pause within it is long enough for a reading.
    if backend == "nccl":
        message, graph = torch.ones(8, device=device), torch.cuda.CUDAGraph()
        exchange = (lambda: dist.send(message, 1)) if dist.get_rank() == 0 else (lambda: dist.recv(message, 0))
        exchange()
        torch.cuda.synchronize()
        with torch.cuda.graph(graph):
            exchange()
            time.sleep(20)
        graph.replay()
        torch.cuda.synchronize()
        del graph
        print("a captured graph has run")
    dist.destroy_process_group()
  check.py: |
    # Starts train.py, asks this pod's agent who is named in each hang, and then ends that hang.
    import json, os, signal, subprocess, sys, time, urllib.request

    AGENT = os.environ.get("FUSEBOX_ENDPOINT", "http://127.0.0.1:7117")
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def named():
        with direct.open(f"{AGENT}/v1/groups", timeout=30) as answer:
            hang = json.load(answer)["groups"][0].get("hang", {})
        return [(each["rank"], each["pid"]) for each in hang.get("processes", [])]

    script = os.path.join(os.path.dirname(__file__), "train.py")
    training = subprocess.Popen([sys.executable, "-u", script], stdout=subprocess.PIPE, text=True)
    rows = []
    for line in training.stdout:
        if not line.startswith("next:"):
            print(line, end="")
            continue
        how, rank, pid = json.loads(line[5:])
        print(f"rank {rank} (process {pid}) {how}")
        began = time.monotonic()
        while not (names := named()) and time.monotonic() - began < 60:
            time.sleep(0.2)
        who = "; ".join("rank %d, process %d" % name for name in names) or "no rank"
        result = "right" if names == [(rank, pid)] else "WRONG" if names else "MISSED"
        rows.append((f"rank {rank} {how}", who, f"{time.monotonic() - began:.1f} s", result))
        time.sleep(3)  # for the other pod to see the report too
        if rank == int(os.environ["RANK"]):
            training.send_signal(signal.SIGCONT)

    for row in [("HANG", "NAMED", "AFTER", "RESULT"), *rows]:
        print("%-22s %-22s %-8s %s" % row)
    time.sleep(3)  # for the other pod's table, because a failure here ends that pod
    sys.exit(training.wait() or any(row[-1] != "right" for row in rows))
