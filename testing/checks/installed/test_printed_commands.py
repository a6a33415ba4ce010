#!/usr/bin/env -S python3 -B
"""Runs the commands of the README and the guides as printed, on the embedded cluster, and checks what they print.

Needs a cluster without Fusebox (./fusebox cluster up), the images (./fusebox images), and curl. Leaves out what the cluster's version lacks.
Prints one line per step and, last, "N passed, N failed".
"""

import json
import os
import re
import subprocess
import sys
import textwrap
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tools/launch"))

import cluster  # noqa: E402
from cluster import kubectl  # noqa: E402

STEP_SECONDS = 300
SNIPPET = "kubectl -n fusebox-system get configmap"
# A job whose members pass a block around a ring. The file /dev/shm/hang makes one of them read from a dead pipe.
RING = """
import os, socket, time
members, rank = os.environ["FUSEBOX_MEMBERS"].split(","), int(os.environ["FUSEBOX_RANK"])
server = socket.create_server(("", 9000))
while (following := socket.socket()).connect_ex((members[(rank + 1) % len(members)], 9000)):
    time.sleep(0.1)
previous = server.accept()[0]
while True:
    time.sleep(0.2)
    if os.path.exists("/dev/shm/hang"):
        os.unlink("/dev/shm/hang")
        os.read(os.pipe()[0], 1)
    following.sendall(bytes(16384))
    previous.recv(16384, socket.MSG_WAITALL)
"""
results: list[bool] = []


def printed(page: str, start: str) -> str:
    """Returns the page's indented line that starts so, with the lines that are indented below it."""
    text = (ROOT / page).read_text(encoding="utf-8")
    found = re.search(rf"^( {{4,}}){re.escape(start)}.*\n(\1 .*\n)*", text, re.MULTILINE)
    if not found:
        sys.exit(f"docs/check-on-cluster: {page} has no command that starts with {start}; adapt the check to the page")
    return textwrap.dedent(found[0]).strip()


def shell(command: str) -> tuple[bool, str]:
    done = subprocess.run(
        ["bash", "-eo", "pipefail", "-c", command],
        cwd=ROOT,
        check=False,
        text=True,
        timeout=STEP_SECONDS,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
    )
    return done.returncode == 0, done.stdout


def record(name: str, passed: bool, output: str) -> None:
    results.append(passed)
    print("passed" if passed else "FAILED", name.splitlines()[0][:150], flush=True)
    if not passed:
        print(textwrap.indent(output, "    "), flush=True)


def run(page: str, start: str, prints: str = "", prefix: str = "", **placeholders: str) -> None:
    """Runs one command of the page once."""
    command = printed(page, start)
    for name, value in placeholders.items():
        command = re.sub(rf"\b{name}\b", value, command)
    passed, output = shell(prefix + command)
    record(f"{page}: {command}", passed and bool(re.search(prints, output, re.DOTALL)), output)


def becomes(command: str, prints: str) -> None:
    """Waits for an effect that a page promises."""
    passed = cluster.wait(lambda: re.search(prints, shell(command)[1], re.DOTALL), STEP_SECONDS / 2)
    record(f"  then {command}: {prints}", bool(passed), "" if passed else shell(command)[1])


def patch_group(page: str, namespace: str, name: str) -> None:
    output = kubectl("-n", namespace, "patch", "fgrp", name, "--type=merge", "-p", printed(page, "spec:"), check=False)
    record(f"{page}: spec", "patched" in output, output)


def deploy(name: str, *command: str) -> None:
    """Creates a Deployment in ml, without an agent, that runs this machine's programs."""
    mounts, volumes = cluster.mounts("docs", ROOT / "docs")
    container = {
        "name": "app",
        "image": cluster.IMAGE,
        "imagePullPolicy": "Never",
        "command": command,
        "volumeMounts": mounts,
        "env": [{"name": "PATH", "value": "/bin:/usr/bin"}],
    }
    pod = {
        "metadata": {"labels": {"app": name}},
        "spec": {"terminationGracePeriodSeconds": 3, "containers": [container], "volumes": volumes},
    }
    spec = {"replicas": 3, "selector": {"matchLabels": {"app": name}}, "template": pod}
    cluster.apply(
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec}, namespace="ml"
    )


def readme() -> None:
    page, demo = "README.md", "kubectl -n fusebox-demo "
    run(page, "helm install", "STATUS: deployed")
    run("docs/start/install.md", "deploy/kubectl-fusebox check")
    run(page, "kubectl apply")
    run(page, demo + "rollout", "successfully rolled out")
    run(page, demo + "wait --for=condition")
    run(page, demo + "get", "Intact")
    run(page, demo + "exec")
    run(page, demo + "wait --for=jsonpath")
    run(page, demo + "logs", r"\A([^\n]*told fuse-burnt[^\n]*\n){6}\Z")
    run(page, demo + "describe", "FuseBurnt")


def repairs(recent: bool) -> None:
    page = "docs/guides/repairs.md"
    run(page, "kubectl -n fusebox-demo patch", "patched")
    run(page, "helm upgrade", "STATUS: deployed")
    run(page, SNIPPET, "patched")
    becomes("kubectl -n fusebox-demo rollout status deployment/trainer", "successfully")
    if recent:
        becomes("kubectl -n fusebox-demo get deployment trainer -o yaml", "RestartAllContainers")
    job = "{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}"
    policy = "spec:\n" + textwrap.indent(printed(page, "podFailurePolicy:"), "  ")
    manifest = kubectl("patch", "--local", "-f", "-", "--type=merge", "-p", policy, "-o", "json", text="---\n" + job)
    output = kubectl("create", "--dry-run=server", "-f", "-", "-o", "json", text=manifest, check=False)
    record(f"{page}: podFailurePolicy", "DisruptionTarget" in output, output)
    kubectl("delete", "namespace", "fusebox-demo", "--wait=false")


def own_workload() -> None:
    page, api = "docs/guides/add-fusebox.md", "docs/reference/agent-api.md"
    kubectl("create", "namespace", "ml")
    deploy("train", "sh", "-c", "cd /dev/shm; touch healthz; exec /usr/bin/python3 -m http.server 8080")
    run(page, SNIPPET, "patched")
    run(page, "echo", "created")
    run(page, "kubectl -n ml wait", "condition met")
    becomes("kubectl -n ml rollout status deployment/train", "successfully")
    patch_group("docs/guides/application-checks.md", "ml", "train")
    becomes("kubectl -n ml get pods -l app=train --no-headers | wc -l", r"\A3\n")
    inside = "kubectl -n ml exec deploy/train -c app -- "
    run(api, "curl http", '"ml/train"', prefix=inside)
    becomes(inside + "curl -fs -X POST http://127.0.0.1:7117/v1/groups/train/signal", "train")
    becomes("kubectl -n ml logs deploy/train -c app", '/healthz HTTP/1.1" 200')
    events = printed(api, "curl -N http")
    becomes(
        f"{inside}sh -c '(sleep 1; rm /dev/shm/healthz) & timeout 10 {events}'", "event: fuse-burnt.*ApplicationFailed"
    )
    kubectl("-n", "ml", "delete", "deployment/train", "fgrp/train")


def hung_job() -> None:
    page = "docs/guides/hangs.md"
    run("docs/guides/add-fusebox.md", "kubectl label", "labeled")
    spec = {"selector": {"matchLabels": {"app": "trainer"}}, "minMembers": 3}
    cluster.apply(
        {"apiVersion": "fusebox.dev/v1alpha1", "kind": "FailureGroup", "metadata": {"name": "trainer"}, "spec": spec},
        namespace="ml",
    )
    deploy("trainer", "/var/run/fusebox/bin/fusebox-run", "--", "/usr/bin/python3", "-c", RING)
    patch_group(page, "ml", "trainer")
    becomes(
        "kubectl -n ml get fgrp trainer -o jsonpath='{.status.conditions[?(@.type==\"ApplicationProgressing\")].status}'",
        "True",
    )
    becomes("kubectl -n ml exec deploy/trainer -c app -- cat /var/run/fusebox/trainer/fuse", "Intact")
    kubectl("-n", "ml", "exec", "deploy/trainer", "-c", "app", "--", "touch", "/dev/shm/hang")
    shown = re.sub(
        r"trainer\\-#", r"trainer-\\S+", re.sub(r"\d+", "#", re.escape(printed(page, "MemberHangs:")))
    ).replace("#", r"\d+")
    becomes(
        printed(page, "$ kubectl fusebox why").removeprefix("$ ") + " -n ml",
        printed(page, "whether the job") + r"\s+" + shown,
    )
    kubectl("-n", "ml", "exec", "deploy/trainer", "-c", "app", "--", "busybox", "killall", "-9", "python3")
    becomes("kubectl fusebox cost -n ml", r"trainer[^\n]*[1-9]")


def operate(recent: bool) -> None:
    page = "docs/operate/stop.md"
    if recent:
        run(page, "kubectl fusebox pause", "trainer")
        becomes("kubectl fusebox resume --all", "trainer")
        run(page, "kubectl -n NAMESPACE", "patched", NAMESPACE="ml", NAME="trainer")
    kubectl("delete", "namespace", "ml", "--wait=false")
    run("docs/operate/tenants.md", "helm upgrade", "STATUS: deployed")
    run("docs/operate/sizing.md", "helm upgrade", "STATUS: deployed")
    run("docs/operate/upgrade.md", "helm upgrade", "STATUS: deployed", TAG="0.2.0")
    becomes("kubectl -n fusebox-system rollout status deployment/fusebox-operator", "successfully")
    run(page, "kubectl -n fusebox-system scale", "scaled")
    for start in [
        "helm uninstall",
        "kubectl delete customresourcedefinition",
        "kubectl delete configmaps",
        "kubectl delete namespace",
    ]:
        run("docs/operate/uninstall.md", start)


def without_helm() -> None:
    page = "docs/start/install.md"
    run(page, "kubectl apply --server-side", "serverside-applied")
    becomes("kubectl -n fusebox-system rollout status deployment/fusebox-operator", "successfully")
    run(page, "sed", "job.batch/ranks created")
    becomes("kubectl -n fusebox-run wait --for=condition=Ready failuregroup/ranks", "condition met")
    kubectl("delete", "namespace", "fusebox-run")
    kubectl("delete", "-f", str(ROOT / "deploy/fusebox.yaml"))


def main() -> None:
    if sys.argv[1:]:
        print(__doc__, end="")
        return
    cluster.begin()
    os.environ["PATH"] += os.pathsep + str(ROOT / "deploy")
    recent = int(json.loads(kubectl("get", "--raw", "/version"))["minor"]) >= 36
    readme()
    repairs(recent)
    own_workload()
    if recent:
        hung_job()
    operate(recent)
    without_helm()
    print(f"{sum(results)} passed, {results.count(False)} failed")
    sys.exit(not all(results))


if __name__ == "__main__":
    main()
