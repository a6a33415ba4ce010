"""The annotation gives a labelled job warm restarts, behind the real torchrun and behind a start script."""

import re
import signal

import pytest
from driver import ROOT
from driver.host_pods import host_spec
from driver.manifests import CALL_AGENT, TRAINING, batch_job

RANKS = 4
TORCHRUN = ["torchrun", f"--nproc-per-node={RANKS // 2}", "/job/many_ranks.py", "save"]
COMMANDS = {"torchrun": TORCHRUN, "script": ["sh", "-c", 'set -e; "$@"; echo finished', "start", *TORCHRUN]}


@pytest.mark.long
@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.rotating("first errors")
def test_all_ranks_restart_warm_and_keep_their_saves_and_the_first_error(command, job, injection, torch_environment):
    workload = batch_job("train", 2, "", TRAINING, backoffLimit=1)
    template = workload["spec"]["template"]
    template["metadata"]["annotations"] = {"fusebox.dev/run-options": "--warm"}
    template["spec"] |= host_spec(COMMANDS[command], {"/job": ROOT / "testing/training/job"}, torch_environment)
    job.apply([workload])

    def await_start(epoch):
        job.until("all ranks", lambda: len(job.logs.lines(" trains ")) == RANKS * epoch)
        assert len(job.logs.lines(" trains warm ")) == RANKS * (epoch - 1)
        assert len(job.logs.lines("starts in its successor")) >= (RANKS + 2) * (epoch - 1)
        job.until("the successors", lambda: len(job.logs.lines("is ready, with torch")) == (RANKS + 2) * epoch)

    def break_rank(epoch, number):
        """Returns the first error."""
        rank = job.logs.lines(f"rank {RANKS - 1} trains")[-1]
        job.shell(rank.pod, f"kill -{number} {rank.text.split()[-1]}")
        await_start(epoch + 1)
        first = job.incidents()[0]["firstError"]
        assert first["pod"] == rank.pod
        return str(first)

    await_start(1)
    assert re.search("SIGKILL|killed by signal 9", break_rank(1, signal.SIGKILL))
    assert "ValueError at" in break_rank(2, signal.SIGUSR1)
    assert "ValueError: a bad batch" in job.plugin("why", job.group()["metadata"]["name"])

    # Only a burn without a broken rank leaves every rank able to save.
    before = len(job.logs.lines("has saved"))
    burn = f"busybox {CALL_AGENT}/groups/{job.group()['metadata']['name']}/signal --post-data="
    job.shell(job.logs.lines(" trains ")[-1].pod, burn)
    await_start(4)
    assert len(job.logs.lines("has saved")) == before + RANKS
