"""With --save-within, a job on the embedded cluster loses no step in a drain, and never ends early."""

import time
from collections.abc import Callable
from pathlib import Path

import pytest
from cluster_job import MOUNTED_SOURCES
from drained_job import DrainedJob
from driver import ROOT
from driver.host import tool
from driver.manifests import PATIENT
from fault_plan import PODS

# A save takes longer than --grace, and one charged restart ends the container.
OPTIONS = ["--save-within=60s", "--grace=1s", "--restarts=0"]
TORCHRUN = [f"{MOUNTED_SOURCES}/start", "-m", "torch.distributed.run", "--nproc-per-node=2"]
# The ranks in each pod, further options, and the command.
PROGRAMS = {
    "script": (2, [], [*TORCHRUN, f"{MOUNTED_SOURCES}/drained_script.py"]),
    "lightning": (2, ["--torchrun=false", "--lightning"], ["python3", f"{MOUNTED_SOURCES}/drained_lightning.py"]),
    "transformers": (1, [], ["python3", f"{MOUNTED_SOURCES}/drained_transformers.py"]),
}


@pytest.fixture
def job(torch_environment, job, pytestconfig):
    frameworks = tool("tools/frameworks-packages", pytestconfig.getoption("torch"))
    return DrainedJob(job, torch_environment, [Path(frameworks), ROOT / "deploy/samples/save"])


@pytest.mark.long
@pytest.mark.timeout(0)  # The number of drains is an option, and each wait has its own deadline.
@pytest.mark.parametrize("program", PROGRAMS)
@pytest.mark.rotating
def test_drained_job_resumes_from_a_save_after_the_signal_and_never_ends_early(
    program: str, job: DrainedJob, report: Callable[[str], None], pytestconfig: pytest.Config
) -> None:
    ranks_per_pod, options, command = PROGRAMS[program]
    drains = pytestconfig.getoption("drains")
    job.start(command, ranks_per_pod, [*OPTIONS, *options], PATIENT)
    epoch = job.until_resumed(after_epoch=0)
    for number in range(drains):
        index = number % PODS
        title = f"{program}, drain {number + 1} of {drains}, {job.pods[index]}"
        began = time.monotonic()
        exit_code = job.drain(index, replaces_at_once=number % 2 == 0)
        next_epoch = job.until_resumed(after_epoch=epoch)
        report(
            f"{title}: exit code {exit_code}; epoch {epoch} ended at step {job.last_step(epoch)}, and epoch "
            f"{next_epoch} trains from step {job.loaded_step(next_epoch)} after {time.monotonic() - began:.1f} s"
        )
        assert exit_code != 0, f"the drained pod counts as succeeded; see {job.folder}"
        job.assert_none(job.drain_violations(epoch, next_epoch))
        epoch = next_epoch
    (job.folder / "finish").touch()
    job.until("all pods to succeed", job.has_succeeded)
    assert sum(line.what == "finished" for line in job.events()) == PODS * ranks_per_pod
