"""Every sample runs after kubectl fusebox inject.

To run them on Kubernetes 1.33, which has no injection by label, first: ./fusebox cluster up --kubernetes FOLDER
"""

import re
from pathlib import Path

import pytest
import vllm_sample
import yaml
from driver import until
from driver.manifests import one

pytestmark = pytest.mark.long

SAMPLES = Path(__file__).resolve().parents[2] / "deploy/samples"
# A sample without a group, such as Kueue's urgent job, has nothing to form.
WORKLOADS = sorted(
    str(file.relative_to(SAMPLES))
    for file in SAMPLES.rglob("*.yaml")
    if "containers:" in (text := file.read_text()) and "fusebox.dev/" in text
)
CONTROLLERS = {"JobSet": "jobset", "LeaderWorkerSet": "lws", "TrainJob": "trainjob", "PyTorchJob": "pytorchjob"}


@pytest.fixture(scope="module", autouse=True)
def pytorch(cluster):
    cluster.control("pytorch")


def formed_pods(job):
    """The pods, once all of them run and are healthy members of one intact group."""
    pods = job.pods()
    statuses = [each.get("status", {}) for each in job.groups()]
    groups = [(status.get("fuse"), status.get("members", {}).get("healthy")) for status in statuses]
    containers = [each for pod in pods for each in pod["status"].get("containerStatuses", [{}])]
    return groups == [("Intact", len(pods))] and all(each.get("started") for each in containers) and pods


def file_of(sample, folder):
    """The nodes have no image of vLLM, so one replica of its stand-in runs."""
    if sample != "vllm.yaml":
        return SAMPLES / sample
    objects = vllm_sample.with_stand_in(0, folder)
    one(objects, "LeaderWorkerSet")["spec"]["replicas"] = 1
    (folder / sample).write_text(yaml.safe_dump_all(objects))
    return folder / sample


@pytest.mark.parametrize("sample", WORKLOADS)
@pytest.mark.rotating(cases=3)
def test_pods_start_and_form_their_group_and_a_second_inject_changes_nothing(job, kubectl_fusebox, sample, tmp_path):
    inject = [str(kubectl_fusebox), "inject", "-n", job.namespace, "-f"]
    injected = job.cluster.output(*inject, str(file_of(sample, tmp_path)))
    assert job.cluster.output(*inject, "-", stdin=injected) == injected

    kinds = {each["kind"] for each in yaml.safe_load_all(injected)}
    for kind in kinds & CONTROLLERS.keys():
        job.cluster.add_controllers(CONTROLLERS[kind])
    if "ConfigMap" not in kinds:
        job.kubectl("create", "configmap", "train", f"--from-file={SAMPLES}/tutorial/train.py")
    # The cluster has no GPU, and the job skips Kueue.
    runnable = re.sub(r".*(limits: \{nvidia.com/gpu|kueue.x-k8s.io/queue-name).*\n", "", injected)
    job.apply(list(yaml.safe_load_all(runnable)))

    for pod in until("the group to form", lambda: formed_pods(job)):
        assert [each["name"] for each in pod["spec"]["initContainers"]].count("fusebox-agent") == 1
        wrappers = str(pod["spec"]["containers"][0].get("command")).count("fusebox-run")
        assert wrappers == (sample not in ("trainer.yaml", "service.yaml", "vllm.yaml"))
