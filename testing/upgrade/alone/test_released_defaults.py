"""An upgrade and a rollback under a job with the last release's defaults.

Until its next epoch, this job has the release's timeouts of 2 s, which any busy suite beside it would exceed.
"""

import pytest
from last_release import RELEASE
from release_changes import change_release, roll_back
from released_workloads import HandWrittenJob

# The first run on a machine builds the release.
pytestmark = [pytest.mark.long, pytest.mark.usefixtures("injection"), pytest.mark.timeout(3600)]


def test_job_with_the_releases_defaults_gets_patient_timeouts_and_is_not_restarted(empty_cluster, cluster, job):
    cluster.install(release=RELEASE)
    plain = HandWrittenJob(job)
    plain.until_running()

    change_release(cluster.install, plain)
    job.until("a job's timeouts", lambda: plain.frozen_pod_is_noticed() == "after 60 s")
    change_release(lambda: roll_back(cluster), plain)
