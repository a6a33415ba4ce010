"""The check for a person with two GPUs, here on CPUs with gloo."""

import hung_rank
import pytest


@pytest.mark.long
def test_hang_check_prints_three_right_names_in_each_pod_and_completes(bench, torch_environment):
    job = hung_rank.start_hang_check(bench, torch_environment)
    conditions = job.until("the Job to end", lambda: job.items("batch/v1", "jobs")[0]["status"].get("conditions"))
    rows = [line for line in job.logs.lines() if line.text.endswith((" right", " WRONG", " MISSED"))]
    for row in rows:
        bench.report(job, row.pod, row.text)
    assert [row.text.split()[-1] for row in rows] == ["right"] * 6, job.describe()
    assert "SuccessCriteriaMet" in [condition["type"] for condition in conditions]
