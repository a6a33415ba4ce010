"""The job under fusebox-run --members: its reference weights, and the save of a survivor."""

import os
import signal

import checker
import pytest
from running_job import SOURCES, under_torchrun

pytestmark = [pytest.mark.long, pytest.mark.rotating("minutes on loopback"), pytest.mark.timeout(3600)]
BURNS = 20


def test_undisturbed_job_of_six_ranks_ends_with_the_reference_weights(loopback_job):
    job = loopback_job
    job.start(under_torchrun(SOURCES), 2, hosts=3)
    epoch = job.until_training()
    job.until("a periodic save", lambda: any(line.what == "saved" for line in job.events(epoch)))

    steps = job.finish()

    assert steps > 0
    assert {line.value for line in job.events() if line.what == "loaded"} == {0}


@pytest.mark.parametrize("launcher", ["python3", SOURCES / "start"], ids=["directly", "behind_a_shell"])
def test_survivor_with_ordinary_loaders_completes_its_checkpoint_in_every_burn(launcher, loopback_job, report):
    job = loopback_job
    job.start([launcher, SOURCES / "train.py"], 1, hosts=2)
    epoch = job.until_training()
    for number in range(1, BURNS + 1):
        # After a kill, SIGTERM comes during the save.
        if number % 4 == 0:
            os.kill(job.pid(job.pods[1], epoch), signal.SIGKILL)
        else:
            job.burn(job.pods[1], epoch)
        burnt, epoch = epoch, job.until_training(after_epoch=epoch)

        job.assert_none(checker.lost_steps(job.events(), burnt))
        signals = [line.value for line in job.events(burnt) if (line.process, line.what) == ("rank 0", "signal")]
        assert signals == ["SIGTERM"], f"see {job.folder}"
        report(f"burn {number} of {BURNS}: the checkpoint is complete")
    job.finish()
