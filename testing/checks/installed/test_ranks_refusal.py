"""A real API server refuses a workload whose pods would each run as rank 0, and the plugin agrees with it."""

import copy
import json
import re
import textwrap
from pathlib import Path

import pytest
import yaml
from driver import ROOT, Cluster, Json, until
from driver.cluster import SYSTEM, TIMEOUT
from driver.manifests import GROUP, RUN, TRAINING, batch_job, job_set, manifest, pair_of, pod_templates
from last_release import PROGRAMS

INSTALL = ["helm", "upgrade", "--install", "fusebox", "helm/fusebox", SYSTEM, "--set=crds.enabled=false"]
OPT_OUT = {"fusebox.dev/inject": "false"}
NAMESPACES = {"fusebox-system": {}, "plain": {}, "training": {GROUP: "training"}, "opted-out": OPT_OUT}
JOB_SET, REPLICA = "jobset.x-k8s.io/v1alpha2", "leaderworkerset.x-k8s.io/v1"
VOLCANO, KUBEFLOW = "batch.volcano.sh/v1alpha1", "kubeflow.org/v1"
CUSTOM_KINDS = {JOB_SET: "JobSet", REPLICA: "LeaderWorkerSet", VOLCANO: "Job", KUBEFLOW: "PyTorchJob"}
OWNER = {"ownerReferences": [{"apiVersion": "batch/v1", "kind": "CronJob", "name": "o", "uid": "u"}]}
RANK = {"env": [{"name": "RANK", "value": "0"}]}


def definition(version: str, kind: str) -> Json:
    """It has no schema, so a pod template gets no defaults."""
    (group, name), plural = version.split("/"), kind.lower() + "s"
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    versions = [{"name": name, "served": True, "storage": True, "schema": schema}]
    spec = {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": versions}
    return manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"{plural}.{group}", **spec)


def job(labels: Json = TRAINING, container: Json | None = None, name: str = "train", **spec: object) -> Json:
    made = batch_job(name, 2, "work", labels)
    made["spec"]["template"]["spec"]["containers"][0] |= container or {}
    made["spec"]["template"]["spec"] |= spec
    return made


def with_metadata(workload: Json, more: Json) -> Json:
    return workload | {"metadata": workload["metadata"] | more}


def pod(of: Json) -> Json:
    template = of["spec"]["template"]
    made = manifest("v1", "Pod", "train", serviceAccountName="default", **template["spec"])
    return with_metadata(made, template["metadata"])


def on_host_network(kind: str) -> Json:
    made = pair_of(kind, "train", "work", TRAINING)
    made["spec"]["template"]["spec"]["hostNetwork"] = True
    return made


def behind_a_daemon(**annotations: str) -> Json:
    made = job(container={"resources": {"limits": {"example.com/gpu": 1}}})
    template = made["spec"]["template"]
    template["metadata"]["annotations"] = annotations
    template["spec"]["containers"].insert(0, {"name": "daemon", "image": "a", "command": ["serve"]})
    return made


BARE = job(container={"command": []})
SOUND, UNWRAPPED = job()["spec"]["template"], BARE["spec"]["template"]
PORT = {"ports": [{"containerPort": 7946}]}
IN_PLACE = {"env": [{"name": "IN_PLACE_RESTART_EXIT_CODE"}]}
# The workload, its namespace, and a part of the reason for its refusal.
CASES = {
    "no-command": (BARE, "plain", "has no command; copy the entry point"),
    "bare-pod": (pod(BARE), "plain", "has no command"),
    "cron-job": (
        manifest("batch/v1", "CronJob", "train", schedule="@daily", jobTemplate={"spec": BARE["spec"]}),
        "plain",
        "has no command",
    ),
    "stateful-set": (on_host_network("StatefulSet"), "plain", "ClusterFirstWithHostNet"),
    "deployment": (on_host_network("Deployment"), "plain", "ClusterFirstWithHostNet"),
    "second-role": (job_set("train", [job(), job(name="b", hostNetwork=True)]), "plain", "ClusterFirstWithHostNet"),
    "agents-port": (job_set("train", [job(container=PORT)]), "plain", "one of the ports 7946"),
    "in-place-restart": (job_set("train", [job(container=IN_PLACE)]), "plain", "its own barrier"),
    "worker": (
        manifest(
            REPLICA,
            "LeaderWorkerSet",
            "train",
            leaderWorkerTemplate={"size": 2, "leaderTemplate": SOUND, "workerTemplate": UNWRAPPED},
        ),
        "plain",
        "has no command",
    ),
    "volcano": (manifest(VOLCANO, "Job", "train", tasks=[{"template": UNWRAPPED}]), "plain", "has no command"),
    "pod-opts-out": (job(TRAINING | OPT_OUT), "plain", "keeps the agent out"),
    "namespace-opts-out": (job(), "opted-out", "the namespace has the label"),
    "own-agent": (job(initContainers=[{"name": "fusebox-agent", "image": "a"}]), "plain", "already has an agent"),
    "rank-in-the-line": (job(container={"command": [], "args": ["--node-rank=1"]}), "plain", "has no command"),
    "devices-elsewhere": (behind_a_daemon(), "plain", "but program has the devices"),
    "named-container": (behind_a_daemon(**{"kubectl.kubernetes.io/default-container": "program"}), "plain", ""),
    "wrapped": (job(), "plain", ""),
    "wrapped-pod": (pod(job()), "plain", ""),
    "profile-of-the-namespace": (job_set("train", [job({RUN: "torchrun"})]), "training", ""),
    "stated-rank": (job(container={"command": []} | RANK), "opted-out", ""),
    "plain": (job(TRAINING | {RUN: "plain"}, {"command": []}), "plain", ""),
    "owned-job": (with_metadata(BARE, OWNER), "plain", ""),
    "owned-pod": (with_metadata(pod(BARE), OWNER), "plain", ""),
    "initializer": (job_set("train", [job(container={"command": []}, name="model-initializer"), job()]), "plain", ""),
    "ranks-from-volcano": (
        manifest(VOLCANO, "Job", "train", plugins={"pytorch": []}, tasks=[{"template": UNWRAPPED}]),
        "plain",
        "",
    ),
    "ranks-from-kubeflow": (
        manifest(KUBEFLOW, "PyTorchJob", "train", pytorchReplicaSpecs={"Worker": {"template": UNWRAPPED}}),
        "plain",
        "",
    ),
}


def reason_in(text: str) -> str:
    return "".join(re.findall(r"each pod would run as rank 0.*", text))


def refusal(server: Cluster, workload: Json, namespace: str = "plain") -> str:
    """Why the workload cannot be created, or an empty string."""
    command = "kubectl", "create", "--dry-run=server", "--validate=false", "-n", namespace, "-f-"
    done = server.run(*command, stdin=json.dumps(workload))
    assert (done.returncode != 0) == bool(reason_in(done.stderr)), done.stderr
    return reason_in(done.stderr)


def documents(*texts: str) -> list[Json]:
    """The workloads among them that the server knows, without their namespaces."""
    found = [each for text in texts for each in yaml.safe_load_all(text) if list(pod_templates(each))]
    known = [each for each in found if each.get("apiVersion") in {"v1", "apps/v1", "batch/v1", *CUSTOM_KINDS}]
    return [with_metadata(each, {"namespace": "plain"}) for each in known]


def assert_samples_and_manual_are_admitted(server: Cluster) -> None:
    pages = "\n".join(page.read_text() for page in [ROOT / "README.md", *(ROOT / "docs").rglob("*.md")])
    blocks = map(textwrap.dedent, re.findall(r"^ *```yaml\n(.*?)^ *```", pages, re.M | re.S))
    items = documents(*blocks, *(file.read_text() for file in (ROOT / "deploy/samples").rglob("*.yaml")))
    assert {"Job", "StatefulSet", "JobSet", "LeaderWorkerSet", "PyTorchJob"} <= {each["kind"] for each in items}
    assert refusal(server, {"apiVersion": "v1", "kind": "List", "items": items}) == ""


@pytest.fixture(scope="module")
def server(api_server: Cluster) -> Cluster:
    namespaces = [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}
        for name, labels in NAMESPACES.items()
    ]
    api_server.apply("default", *namespaces, *(definition(*each) for each in CUSTOM_KINDS.items()))
    api_server.kubectl("wait", "--for=condition=Established", "customresourcedefinitions", "--all", TIMEOUT)
    api_server.apply("plain", with_metadata(BARE, {"name": "earlier"}))
    return api_server


@pytest.fixture(scope="class")
def injection_on(server: Cluster) -> None:
    server.output(*INSTALL)
    until("the policies", lambda: refusal(server, BARE) and not refusal(server, pod(job())))


@pytest.fixture(scope="class")
def injection_off(server: Cluster) -> None:
    server.output(*INSTALL, "--set=injection=off")
    until("the policy", lambda: refusal(server, job()))


@pytest.mark.usefixtures("injection_on")
class TestWithInjection:
    @pytest.mark.parametrize("case", CASES)
    def test_apply_inject_and_check_refuse_the_same(self, server: Cluster, kubectl_fusebox: Path, case: str) -> None:
        workload, namespace, reason = CASES[case]
        refused = refusal(server, workload, namespace)
        assert (reason in refused, bool(refused)) == (True, bool(reason)), refused

        labelled = {"kind": "Namespace", "metadata": {"name": namespace, "labels": NAMESPACES[namespace]}}
        text = json.dumps(workload) + json.dumps(labelled)
        injected = server.run(kubectl_fusebox, "inject", "--offline", "-n", namespace, "-f-", stdin=text)
        assert (injected.returncode, reason_in(injected.stderr)) == (int(bool(refused)), refused)
        checked = server.run(kubectl_fusebox, "check", "-n", namespace, "-ojson", "-f-", stdin=text)
        assert ("kubectl apply refuses" in checked.stdout) == bool(refused)
        assert checked.returncode == 1 or not refused

    def test_job_whose_pods_get_no_agent_is_refused_with_the_remedy(self, server: Cluster) -> None:
        assert "add the label fusebox.dev/group" in refusal(server, job({RUN: "torchrun"}))
        assert "kubectl fusebox inject" in refusal(server, job(), "kube-system")

    def test_existing_job_can_still_be_changed(self, server: Cluster) -> None:
        assert "patched" in server.kubectl("-n", "plain", "patch", "job/earlier", "-p", '{"spec": {"suspend": true}}')

    def test_samples_and_manual_are_admitted(self, server: Cluster) -> None:
        assert_samples_and_manual_are_admitted(server)


@pytest.mark.usefixtures("injection_off")
class TestWithoutInjection:
    def test_job_of_the_last_releases_manual_is_admitted_after_each_step_of_the_changelog(
        self, server: Cluster, kubectl_fusebox: Path
    ) -> None:
        (workload,) = documents((PROGRAMS / "job.yaml").read_text())
        assert "kubectl fusebox inject" in refusal(server, workload)
        injected = json.loads(server.output(kubectl_fusebox, "inject", "-f-", stdin=json.dumps(workload)))
        stated, unlabelled = copy.deepcopy(workload), copy.deepcopy(workload)
        stated["spec"]["template"]["spec"]["containers"][0] |= RANK
        del unlabelled["spec"]["template"]["metadata"]["labels"][RUN]
        assert [refusal(server, each) for each in (injected, stated, unlabelled)] == ["", "", ""]

    def test_samples_and_manual_state_their_ranks(self, server: Cluster) -> None:
        assert_samples_and_manual_are_admitted(server)
