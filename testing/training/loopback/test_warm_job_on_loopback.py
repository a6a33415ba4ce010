"""The demanding job with --warm, under fusebox-run --members."""

import os
import signal

import pytest
from running_job import SOURCES, under_torchrun


@pytest.mark.long
def test_torchrun_and_its_ranks_start_in_their_successors_after_a_rank_is_killed(loopback_job):
    job = loopback_job
    job.start(under_torchrun(SOURCES), 2, hosts=2, options=["--warm"])
    epoch = job.until_training(warm=True)

    os.kill(job.pid(job.pods[1], epoch), signal.SIGKILL)
    job.until_training(after_epoch=epoch)

    assert [job.output(pod).count("starts in its successor") for pod in job.pods] == [3, 3]
    assert job.finish() > 0
