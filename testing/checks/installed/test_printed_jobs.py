"""Runs the sample Job with the programs and settings that the guides print, and compares its log with theirs."""

import pytest
import yaml
from printed_page import Page, until_prints

pytestmark = [pytest.mark.long, pytest.mark.rotating("printed jobs")]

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
    cluster.kubectl("create", "namespace", "ml")


@pytest.fixture
def program(cluster):
    return Page(cluster, "docs/guides/drains.md").block("python")


@pytest.fixture
def sample(root):
    """The volume claim, the Service and the Job. Its two pods run one rank each under torchrun."""
    return list(yaml.safe_load_all((root / "deploy/samples/job.yaml").read_text(encoding="utf-8")))


@pytest.fixture
def template(sample):
    return sample[-1]["spec"]["template"]


def start(cluster, sample, program):
    """Runs the program on two nodes."""
    pod = sample[-1]["spec"]["template"]["spec"]
    pod["containers"][0]["env"] = [{"name": "OMP_NUM_THREADS", "value": "1"}]
    apart = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"job-name": "train"}}}
    pod["affinity"] = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}}
    files = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "train"}, "data": {"train.py": program}}
    cluster.apply("ml", files, *sample)
    until_prints(cluster, LOG, "starting at step 0")


def pod_of_rank_1(cluster):
    return cluster.get("-n", "ml", "pods", *f"{RANK}1".split())["items"][0]


def in_rank_1(cluster, *command):
    cluster.kubectl("-n", "ml", "exec", pod_of_rank_1(cluster)["metadata"]["name"], "-c", "train", "--", *command)


def test_api_server_accepts_every_whole_manifest_of_the_guides(cluster, root):
    cluster.add_controllers("jobset")
    for file in [*root.glob("docs/guides/*.md"), *root.glob("docs/operate/*.md")]:
        for _, code in Page(cluster, file).blocks:
            if code.startswith("apiVersion:"):
                cluster.kubectl("-n", "ml", "create", "--dry-run=server", "--validate=strict", "-f-", stdin=code)


def test_drained_job_resumes_at_the_step_that_it_saved(cluster, sample, template, program):
    page = Page(cluster, "docs/guides/drains.md")
    for part, fields in yaml.safe_load(page.block("yaml")).items():
        template[part] |= fields
    template["spec"]["containers"][0]["command"] = ["python", "/program/train.py"]
    start(cluster, sample, program)
    node = pod_of_rank_1(cluster)["spec"]["nodeName"]
    try:
        page.run("kubectl drain", NODE=node, SELECTOR="job-name=train")
    finally:
        page.run("kubectl uncordon", NODE=node)
    until_prints(cluster, LOG, r"saved step (\d+)\n.*starting at step \1\n")
    page.await_output("saved step", LOG)


def test_hung_job_is_restarted_by_the_limit_in_its_profile(cluster, sample, template, program):
    profile = yaml.safe_load(Page(cluster, "docs/reference/other-ways.md").block("yaml", "burnAfterSeconds"))
    profile["spec"]["detection"]["hang"]["burnAfterSeconds"] = 10
    cluster.apply("ml", profile)
    template["metadata"]["labels"]["fusebox.dev/group"] = profile["metadata"]["name"]
    start(cluster, sample, program.replace("    step += 1\n", HANG_ON_REQUEST))
    until_prints(cluster, "kubectl -n ml get failuregroups -o wide", "Progressing")
    in_rank_1(cluster, "touch", "/tmp/hang")
    until_prints(cluster, LOG, "Rank 1 .*starting at step")
    until_prints(cluster, LOG, "epoch 1 is over .*MemberHangs.*epoch 2")
    Page(cluster, "docs/guides/hangs.md").await_output("Rank 1", LOG)
    monitoring = Page(cluster, "docs/operate/monitoring.md")
    monitoring.await_output("train-", monitoring.printed("kubectl fusebox cost"))


def test_job_gets_successors_with_the_warm_option_of_the_guide(cluster, sample, template, program):
    page = Page(cluster, "docs/guides/training.md")
    template["metadata"] |= yaml.safe_load(page.block("yaml", "--warm"))
    command = ["torchrun", "--nproc-per-node=1", "train.py"]
    template["spec"]["containers"][0] |= {"command": command, "workingDir": "/program"}
    start(cluster, sample, program.replace("    step += 1\n", HANG_ON_REQUEST))
    until_prints(cluster, LOG, "starting at step 0.*successor.*ready")
    page.await_output("successor", LOG)


def test_program_that_listens_to_its_agent_goes_on_in_the_next_epoch_after_a_peer_crashes(cluster, root):
    page = Page(cluster, "docs/guides/application-checks.md")
    cluster.kubectl("-n", "ml", "create", "configmap", "client", f"--from-file={root}/client/python/src/fusebox")
    group = yaml.safe_load(Page(cluster, "docs/guides/add-fusebox.md").block("yaml", "apiVersion:"))
    *_, job = yaml.safe_load_all((root / "deploy/samples/tutorial/job.yaml").read_text(encoding="utf-8"))
    template = job["spec"]["template"]
    template["metadata"]["labels"] = {"app": "train", "fusebox.dev/inject": "true"}
    template["spec"] |= {"volumes": [{"name": "client", "configMap": {"name": "client"}}]}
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
