#!/usr/bin/env -S python3 -B
"""Follows one hang on the embedded cluster from the kernel to the restart. Needs no PyTorch. Last line: "N passed, N failed"."""

import json
import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))

import cluster
from group import API, Group, named

results = []


def expect(what, text, *parts):
    results.append(all(part in text for part in parts))
    if not results[-1]:
        print(f"FAILED {what}: wanted {parts} in\n{text}", file=sys.stderr)


def follow(group):
    def plugin(*words):
        return subprocess.check_output(
            [cluster.ROOT / "deploy/kubectl-fusebox", *words, "job", "-n", group.namespace], text=True
        )

    def hang():
        return json.loads(subprocess.check_output(group.curl(f"{API}/groups/job"))).get("hang", {})

    group.until_progressing()
    subprocess.run(group.curl("-d", '{"step": 41230}', f"{API}/progress"), check=True)
    began = group.hang(3, "pipe")
    report = group.until("the event", lambda: group.seen("hang-detected", began))[0]
    expect("the event", str(named(report)), "[3]")
    group.until("the diagnosis", lambda: group.kubectl("get", "fgrp", "job", "-o", "jsonpath={.status.hang.output}"))
    group.until(
        "a Kubernetes event",
        lambda: group.kubectl("get", "events", "--field-selector=reason=MemberHangs", "-o", "name"),
    )
    expect(
        "kubectl fusebox why",
        plugin("why"),
        "5 members wait for rank-3. It is blocked reading a pipe.",
        "hangs pipe",
        "stack of python3",
    )
    expect("kubectl get", group.kubectl("get", "fgrp", "-o", "wide"), "41230", "MemberHangs")

    plugin("pause")
    group.kubectl(
        "patch", "fgrp", "job", "--type=merge", "-p", '{"spec": {"detection": {"hang": {"burnAfterSeconds": 3}}}}'
    )
    later = hang()["seconds"] + 4
    group.until("the hang to go on", lambda: group.seen("fuse-burnt") or hang().get("seconds", 0) > later)
    expect("a paused group", f"{len(group.seen('fuse-burnt'))} burns", "0 burns")
    plugin("resume")
    group.until("the restart", lambda: group.working_since(began) and group.seen("hang-ended", began))
    expect("the incident", plugin("why"), "Signal rank-3 (MemberHangs: No progress for")


cluster.begin()
cluster.install()
try:
    with Group(
        "check", ["server"], supervisor=["--on-hang", 'echo "stack of $(cat /proc/$FUSEBOX_PID/comm)"']
    ) as running:
        follow(running)
except TimeoutError as late:
    results.append(False)
    print(f"FAILED {late}", file=sys.stderr)
print(f"{results.count(True)} passed, {results.count(False)} failed")
sys.exit(not all(results))
