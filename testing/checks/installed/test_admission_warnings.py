"""What kubectl apply says about wrong labels and a guess among containers, in dry runs on a real API server."""

import json
import re

import pytest
import yaml
from admission import PREFIX
from driver import ROOT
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


def labelled(workload, labels):
    workload["metadata"]["labels"] = labels
    return workload


def warnings_of(admit, workload):
    """Returns what Fusebox's policy says, without the words that Kubernetes puts before it."""
    command = ("kubectl", "apply", "--dry-run=server", "-n", PREFIX + "plain", "-f-")
    applied = admit.cluster.run(*command, stdin=json.dumps(workload))
    assert applied.returncode == 0, applied.stderr
    return re.findall(r"^Warning: .* with binding '[^']*-warnings': (.*)", applied.stderr, re.M)


UNKNOWN = "Fusebox ignores the label {}, because it has no label of that name"
OUTSIDE = "Fusebox ignores fusebox.dev/group and fusebox.dev/run outside a pod template; move them to"
NEAR_MISSES = ["fusebox.dev/groups", "fusebox.io/group", "fusebox.dev/Group", "fusbox.dev/run", "fusebox-inject"]
LABEL_CASES = {key: (job({key: "training"}), UNKNOWN.format(key)) for key in NEAR_MISSES} | {
    "near-miss-on-the-job": (labelled(job({}), {"fusebox.io/group": "training"}), UNKNOWN.format("fusebox.io/group")),
    "on-the-job": (labelled(job({}), LABELS), OUTSIDE),
    "on-the-job-of-a-cron-job": (
        manifest(
            "batch/v1",
            "CronJob",
            "train",
            schedule="@daily",
            jobTemplate={"metadata": {"labels": LABELS}, "spec": job({})["spec"]},
        ),
        OUTSIDE,
    ),
    "on-a-deployment": (
        labelled(pair_of("Deployment", "store", "ship", {}), {"fusebox.dev/inject": "true"}),
        "Fusebox ignores fusebox.dev/inject outside a pod template; move it to",
    ),
    "in-both-places": (labelled(job(), LABELS), ""),
    "labels-of-others": (job({"fluxcd.io/group": "a", "run": "b", "busybox/run": "c", "fusebox-team": "d"}), ""),
    "opted-out-of-repairs": (job(LABELS | {"fusebox.dev/exclude-from-remediation": "true"}), ""),
}


@pytest.mark.parametrize("case", LABEL_CASES)
def test_apply_warns_of_a_misspelt_or_misplaced_label_and_refuses_nothing(admit, case):
    workload, expected = LABEL_CASES[case]
    assert [warning[: len(expected)] for warning in warnings_of(admit, workload)] == ([expected] if expected else [])


def test_no_sample_draws_a_warning(admit):
    served = set(admit.cluster.output("kubectl", "api-versions").split())
    documents = [
        each for path in (ROOT / "deploy/samples").rglob("*.yaml") for each in yaml.safe_load_all(path.read_text())
    ]
    workloads = [each for each in documents if "containers" in json.dumps(each) and each.get("apiVersion") in served]
    assert {"Job", "StatefulSet"} <= {each["kind"] for each in workloads}
    for workload in workloads:
        workload["metadata"].pop("namespace", None)
    assert warnings_of(admit, {"apiVersion": "v1", "kind": "List", "items": workloads}) == []
