"""Runs the jobs that the guides print on the embedded cluster, and compares their logs with the printed ones."""

import re

import pytest
import yaml
from printed_page import Page, until_prints

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("built_plugin")]

RANK = "-l job-name=train,batch.kubernetes.io/job-completion-index="
LOG = f"kubectl -n ml logs {RANK}0 -c train --tail=-1"
# As the guide says, a hang in the first seconds of training restarts nothing.
HANG_ON_REQUEST = """    step += 1
    threading.Event().wait(0.1)
    if step > 200 and os.path.exists("/tmp/hang"):
        os.remove("/tmp/hang")
        os.read(os.pipe()[0], 1)
"""


@pytest.fixture(autouse=True)
def namespace(cluster, empty_cluster, injection):
    cluster.control("pytorch")
    cluster.install()
    Page(cluster, "docs/guides/training.md").run("kubectl create namespace")


@pytest.fixture
def program(cluster):
    return Page(cluster, "docs/guides/drains.md").block("python")


def with_program(manifest, program):
    """Adds what a guide leaves to its reader: image, train.py and volume. Two pods run one rank each, without GPUs."""
    *others, job = yaml.safe_load_all(manifest.replace("--nproc-per-node=8", "--nproc-per-node=1"))
    job["spec"] |= {"completions": 2, "parallelism": 2}
    pod = job["spec"]["template"]["spec"]
    pod["volumes"] = [
        {"name": "checkpoints", "persistentVolumeClaim": {"claimName": "checkpoints"}},
        {"name": "program", "configMap": {"name": "program"}},
    ]
    pod["containers"][0] |= {
        "image": "pytorch.test/pytorch:cpu",
        "resources": {"requests": {"cpu": "100m"}},
        "workingDir": "/program",
        "env": [{"name": "OMP_NUM_THREADS", "value": "1"}],
        "volumeMounts": [{"name": each["name"], "mountPath": f"/{each['name']}"} for each in pod["volumes"]],
    }
    apart = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"job-name": "train"}}}
    pod["affinity"] = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}}
    claim = {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "1Mi"}}}
    others += [
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "program"}, "data": {"train.py": program}},
        {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "checkpoints"}, "spec": claim},
    ]
    return yaml.safe_dump_all([*others, job])


def pod_of_rank_1(cluster):
    return cluster.get("-n", "ml", "pods", *f"{RANK}1".split())["items"][0]


def in_rank_1(cluster, *command):
    cluster.kubectl("-n", "ml", "exec", pod_of_rank_1(cluster)["metadata"]["name"], "-c", "train", "--", *command)


def test_api_server_accepts_every_whole_manifest_of_the_guides(cluster, root):
    for file in [*root.glob("docs/guides/*.md"), *root.glob("docs/operate/*.md")]:
        for _, code in Page(cluster, file).blocks:
            if code.startswith("apiVersion:"):
                cluster.kubectl("-n", "ml", "create", "--dry-run=server", "--validate=strict", "-f-", stdin=code)


def test_labelled_job_restarts_in_its_pods_after_one_program_fails(cluster, tmp_path):
    page = Page(cluster, "docs/guides/training.md")
    page.apply(tmp_path)
    until_prints(cluster, "kubectl -n ml logs -l job-name=train -c train", "(of 3 starts.*){3}")
    page.run("kubectl -n ml exec")
    page.await_output("rank 0", page.printed("kubectl -n ml logs"))
    for name, start in [("start/overview", "kubectl -n ml get"), ("operate/monitoring", "kubectl fusebox cost")]:
        other = Page(cluster, f"docs/{name}.md")
        other.await_output("train-", other.printed(start))


def test_drained_job_resumes_at_the_step_that_it_saved(cluster, tmp_path, program):
    page = Page(cluster, "docs/guides/drains.md")
    page.apply(tmp_path, with_program(page.block("yaml"), program))
    until_prints(cluster, LOG, "starting at step 0")
    node = pod_of_rank_1(cluster)["spec"]["nodeName"]
    try:
        page.run("kubectl drain", NODE=node)
    finally:
        page.run("kubectl uncordon", NODE=node)
    until_prints(cluster, LOG, r"saved step (\d+)\n.*starting at step \1\n")
    page.await_output("saved step", LOG)


def test_hung_job_is_restarted_by_the_limit_in_its_profile(cluster, tmp_path, program):
    page = Page(cluster, "docs/guides/hangs.md")
    manifest = re.sub(r"(burnAfterSeconds|GracePeriodSeconds): \d+", r"\1: 10", page.block("yaml"))
    page.apply(tmp_path, with_program(manifest, program.replace("    step += 1\n", HANG_ON_REQUEST)))
    until_prints(cluster, LOG, "starting at step 0")
    until_prints(cluster, "kubectl -n ml get failuregroups -o wide", "Progressing")
    in_rank_1(cluster, "touch", "/tmp/hang")
    until_prints(cluster, LOG, "Rank 1 .*starting at step")
    page.await_output("fusebox-run: hang:", LOG)


def test_job_of_the_training_guide_gets_successors_with_the_warm_option(cluster, tmp_path, program):
    page = Page(cluster, "docs/guides/training.md")
    job = yaml.safe_load(page.block("yaml"))
    template = job["spec"]["template"]
    template["metadata"] |= yaml.safe_load(page.block("yaml", "--warm"))
    template["spec"]["containers"][0] |= {"command": ["torchrun", "--nproc-per-node=8", "train.py"], "args": []}
    page.apply(tmp_path, with_program(yaml.safe_dump(job), program.replace("    step += 1\n", HANG_ON_REQUEST)))
    until_prints(cluster, LOG, "starting at step 0.*successor.*ready")
    page.await_output("successor", LOG)


def test_program_that_listens_to_its_agent_goes_on_in_the_next_epoch_after_a_peer_crashes(cluster, root):
    page = Page(cluster, "docs/guides/application-checks.md")
    cluster.kubectl("-n", "ml", "create", "configmap", "client", f"--from-file={root}/client/python/src/fusebox")
    group = yaml.safe_load(Page(cluster, "docs/guides/add-fusebox.md").block("yaml", "apiVersion:"))
    job = yaml.safe_load(Page(cluster, "docs/guides/training.md").block("yaml"))
    template = job["spec"]["template"]
    template["metadata"]["labels"] = {"app": "train", "fusebox.dev/inject": "true"}
    template["spec"] |= {"restartPolicy": "OnFailure", "volumes": [{"name": "client", "configMap": {"name": "client"}}]}
    template["spec"]["containers"][0] |= {
        "command": ["python", "-c", page.block("python")],
        "workingDir": "/client",
        "volumeMounts": [{"name": "client", "mountPath": "/client/fusebox"}],
    }
    cluster.apply("ml", group, job)
    until_prints(cluster, "kubectl -n ml logs -l app=train -c train", "(epoch 1: rank.*){3}")
    in_rank_1(cluster, "kill", "-INT", "1")
    until_prints(cluster, LOG, "epoch 2: rank")
    page.await_output("epoch 1", LOG)
