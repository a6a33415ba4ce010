"""What kubectl apply says about a guess among several containers, in dry runs on a real API server."""

import json
import re

import pytest
from admission import PREFIX
from driver.manifests import IMAGE, batch_job, manifest, pair_of

LABELS = {"fusebox.dev/group": "training", "fusebox.dev/run": "plain"}
DEFAULT = "kubectl.kubernetes.io/default-container"
GPU = {"resources": {"limits": {"example.com/gpu": 1}}}
NO_GPU = {"resources": {"limits": {"example.com/gpu": 0, "memory": "1Gi"}}}


def with_trainer(workload, trainer, first=None, **annotations):
    template = workload["spec"]["template"]
    template["metadata"]["annotations"] = annotations
    template["spec"]["containers"][0] |= first or {}
    template["spec"]["containers"].append({"name": "trainer", "image": IMAGE, "command": ["work"]} | trainer)
    return workload


def job(labels=LABELS):
    return batch_job("train", 2, "ship", labels)


def cron_job(of):
    return manifest("batch/v1", "CronJob", "train", schedule="@daily", jobTemplate={"spec": of["spec"]})


CASES = {
    "guess": (with_trainer(job(), NO_GPU), "program, which is a guess"),
    "devices-in-both": (with_trainer(job(), GPU, first=GPU), "program, which is a guess"),
    "unknown-default": (with_trainer(job(), {}, **{DEFAULT: "absent"}), "program, which is a guess"),
    "devices-elsewhere": (with_trainer(job(), GPU), "but trainer has the devices"),
    "cron-job": (cron_job(with_trainer(job(), GPU)), "but trainer has the devices"),
    "stateful-set": (with_trainer(pair_of("StatefulSet", "train", "ship", LABELS), GPU), "but trainer has the devices"),
    "one-container": (job(), ""),
    "named": (with_trainer(job(), GPU, **{DEFAULT: "trainer"}), ""),
    "only-watched": (with_trainer(job({"fusebox.dev/group": "training"}), GPU), ""),
    "opted-out": (with_trainer(job(LABELS | {"fusebox.dev/inject": "false"}), GPU), ""),
    "wrapped-by-hand": (with_trainer(job(), {"command": ["fusebox-run", "work"]}), ""),
}


@pytest.mark.parametrize("case", CASES)
def test_apply_and_inject_give_the_same_warning_for_a_guess_and_refuse_nothing(admit, case):
    workload, expected = CASES[case]
    text, namespace = json.dumps(workload), PREFIX + "plain"
    applied = admit.cluster.run("kubectl", "apply", "--dry-run=server", "-n", namespace, "-f-", stdin=text)
    injected = admit.cluster.run(admit.plugin, "inject", "-n", namespace, "-f-", stdin=text)
    assert (applied.returncode, injected.returncode) == (0, 0), applied.stderr + injected.stderr
    warnings = [
        re.findall(r"^Warning: .*(fusebox\.dev/run wraps .*)", done.stderr, re.M) for done in (applied, injected)
    ]
    assert warnings[0] == warnings[1]
    assert [expected in warning for warning in warnings[0]] == ([True] if expected else [])
