# Checks on your GPUs whether Fusebox names a hung rank, and restarts a hung job. Two pods with two GPUs each train a
# small model behind torchrun with the c10d rendezvous. They hang in three ways for a moment, and then for good.
# That takes about four minutes. The Job prints a table. It fails if a name or the restart is missing, or if a rank
# has a CUDA context on another rank's GPU.
# It also lists the PCIe widths and port rates that Fusebox compares between pods. Check them against lspci and ibstat.
# On GPUs it then captures a CUDA graph with a send, which must run undisturbed.
# It has run only on CPUs with gloo, and not with the image below. Put your own image there: it needs only PyTorch.
#   kubectl apply -f deploy/samples/hang-check.yaml
#   kubectl logs -f job/hang-check --pod-running-timeout=20m
#   kubectl delete -f deploy/samples/hang-check.yaml
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroupProfile
metadata:
  name: hang-check
spec:
  extends: training
  detection:
    hang:
      # The limit of the profile unattended.
      burnWhenLifelessAfterSeconds: 120
---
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
        fusebox.dev/group: hang-check
    spec:
      restartPolicy: Never
      containers:
      - name: check
        image: pytorch/pytorch:2.9.1-cuda12.8-cudnn9-runtime
        # The check needs one restart, which this Job gets only because --restarts asks for it.
        command: [/var/run/fusebox/bin/fusebox-run, --torchrun, --watch-ranks, --restarts=1, --wait-for-all, --wait=20m, --]
        args: [python3, -u, /program/check.py]
        resources:
          # Without this line, the check runs on CPUs with gloo. Add what your jobs request for InfiniBand.
          limits: {nvidia.com/gpu: 2}
        volumeMounts:
        - {name: program, mountPath: /program}
        - {name: results, mountPath: /results}
      volumes:
      - name: program
        configMap: {name: hang-check}
      - name: results
        emptyDir: {}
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
    import ctypes, json, os, signal, sys, time
    import torch
    import torch.distributed as dist

    HANGS = [
        ("sleeps", 2, lambda: time.sleep(0.5)),
        ("holds the GIL", 0, lambda: ctypes.PyDLL(None).sleep(120)),
        ("is stopped", 1, lambda: os.kill(os.getpid(), signal.SIGSTOP)),
        ("hangs for good", 3, lambda: time.sleep(3600)),
    ]
    local_rank = int(os.environ["LOCAL_RANK"])
    device, backend = (f"cuda:{local_rank}", "nccl") if torch.cuda.is_available() else ("cpu", "gloo")
    if backend == "nccl":
        torch.cuda.set_device(device)
    dist.init_process_group(backend)

    def say(*words):
        if local_rank == 0:
            print(*words)

    def gather(value):
        values = [None] * dist.get_world_size()
        dist.all_gather_object(values, value)
        return values

    def stray_contexts():
        others = [gpu for gpu in range(torch.cuda.device_count()) if gpu != local_rank]
        own = [f"rank {dist.get_rank()} on GPU {gpu}" for gpu in others if torch._C._cuda_hasPrimaryContext(gpu)]
        return sum(gather(own), []) if others else None

    say(f"PyTorch {torch.__version__} with {backend}")
    pids = gather(os.getpid())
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
    for how, rank, hang in [] if "--restarted" in sys.argv else HANGS:
        released.clear()
        if how == "hangs for good":
            # By now, the probe of each rank has read an open operation.
            say("contexts:", json.dumps(stray_contexts()))
        say("next:", json.dumps([how, rank, pids[rank], rank // 2 == dist.get_rank() // 2]))
        while rank == dist.get_rank() and not released:
            hang()
        train()

    # The probe must not disturb the capture of a graph. The pause within it is long enough for a reading.
    if backend == "nccl":
        message, graph = torch.ones(8, device=device), torch.cuda.CUDAGraph()
        peer = (dist.get_rank() + 2) % 4
        exchange = (lambda: dist.send(message, peer)) if peer >= 2 else (lambda: dist.recv(message, peer))
        exchange()
        torch.cuda.synchronize()
        with torch.cuda.graph(graph):
            exchange()
            time.sleep(20)
        graph.replay()
        torch.cuda.synchronize()
        del graph
        say("a captured graph has run")
    dist.destroy_process_group()
  check.py: |
    # Starts train.py, asks this pod's agent who is named in each hang, and then ends that hang.
    import json, os, pathlib, signal, subprocess, sys, time, urllib.request

    AGENT = os.environ.get("FUSEBOX_ENDPOINT", "http://127.0.0.1:7117")
    RESULTS, LIMIT = pathlib.Path("/results/rows.json"), 120
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def ask(what):
        with direct.open(f"{AGENT}/v1/{what}", timeout=30) as answer:
            return json.load(answer).get(what)

    def named():
        hang = ask("groups")[0].get("hang", {})
        return [(each["rank"], each["pid"]) for each in hang.get("processes", [])]

    def print_links():
        links = ask("links")
        if not links:
            why = "they have not been read yet" if links is None else "this pod's sysfs shows none"
            print(f"Fusebox sees no links: {why}")
        for link in links or []:
            value = f"PCIe x{link['lanes']}" if "lanes" in link else f"{link['megabitsPerSecond'] / 1000:g} Gb/s"
            print(f"Fusebox sees the link {link['name']} of a device {link['model']}: {value}")

    def note(*row):
        rows.append(row)
        RESULTS.write_text(json.dumps(rows))

    def torchrun(*arguments):
        rank, hosts = int(os.environ["FUSEBOX_RANK"]), os.environ["FUSEBOX_MEMBERS"].split(",")
        leader = f"[{hosts[0]}]" if ":" in hosts[0] else hosts[0]
        options = ["--rdzv-backend=c10d", f"--rdzv-endpoint={leader}:29400", f"--rdzv-conf=is_host={rank == 0}"]
        options += ["--nproc-per-node=2", f"--local-addr={hosts[rank]}"]
        script = pathlib.Path(__file__).with_name("train.py")
        command = [sys.executable, "-m", "torch.distributed.run", *options, script]
        return subprocess.Popen([*command, *arguments], stdout=subprocess.PIPE, text=True)

    rows = json.loads(RESULTS.read_text()) if RESULTS.exists() else []
    if rows and rows[-1][-1] == "waits":
        waited = time.time() - RESULTS.stat().st_mtime
        # A restart well before the limit has another cause.
        note(rows.pop()[0], "a restart", f"{waited:.1f} s", "right" if waited > LIMIT - 10 else "WRONG")
    training = torchrun("--restarted") if rows else torchrun()
    for line in training.stdout:
        if line.startswith("contexts:"):
            strays = json.loads(line[9:])
            seen, result = ("no second GPU", "skipped") if strays is None else ("none", "right")
            note("stray CUDA contexts", "; ".join(strays) if strays else seen, "", "WRONG" if strays else result)
            continue
        if not line.startswith("next:"):
            print(line, end="")
            continue
        how, rank, pid, is_here = json.loads(line[5:])
        if how == "sleeps":
            # The ranks have trained for long enough, and the hangs take minutes.
            print_links()
        print(f"rank {rank} (process {pid}) {how}")
        if how == "hangs for good":
            note(f"rank {rank} {how}", "", "", "waits")
            time.sleep(2 * LIMIT)  # the restart ends this process during the sleep
            note(rows.pop()[0], "no restart", f"{2 * LIMIT} s", "MISSED")
            training.terminate()
            break
        began = time.monotonic()
        while not (names := named()) and time.monotonic() - began < 60:
            time.sleep(0.2)
        who = "; ".join("rank %d, process %d" % name for name in names) or "no rank"
        result = "right" if names == [(rank, pid)] else "WRONG" if names else "MISSED"
        note(f"rank {rank} {how}", who, f"{time.monotonic() - began:.1f} s", result)
        time.sleep(3)  # for the other pod to see the report too
        if is_here:
            os.kill(pid, signal.SIGCONT)

    for row in [("CHECK", "SEEN", "AFTER", "RESULT"), *rows]:
        print("%-22s %-22s %-8s %s" % tuple(row))
    time.sleep(3)  # for the other pod's table, because a failure here ends that pod
    sys.exit(training.wait() or [row[-1] in ("right", "skipped") for row in rows] != [True] * 5)
