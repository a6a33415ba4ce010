"""The check for a person with four GPUs, here on CPUs with gloo."""

import pytest
from driver.host_pods import use_host_python
from driver.manifests import pod_specs


@pytest.mark.long
@pytest.mark.rotating("under controllers")
def test_hang_check_prints_three_right_names_and_a_restart_in_each_pod_and_completes(job, torch_environment, report):
    objects = job.cluster.read("deploy/samples/hang-check.yaml")
    (spec,) = pod_specs(objects)
    use_host_python(spec, torch_environment)
    del spec["containers"][0]["resources"]
    job.apply(objects)
    conditions = job.until("the Job to end", lambda: job.items("batch/v1", "jobs")[0]["status"].get("conditions"), 900)
    rows = [line for line in job.logs.lines() if line.text.endswith((" right", " WRONG", " MISSED"))]
    for row in rows:
        report(f"{row.pod}: {row.text}")
    assert [row.text.split()[-1] for row in rows] == ["right"] * 8
    assert sum(line.text.endswith(" skipped") for line in job.logs.lines()) == 2, "CPUs have no CUDA contexts"
    about_links = job.logs.lines("Fusebox sees ")
    assert len({line.pod for line in about_links}) == 2
    assert not [line.text for line in about_links if "not been read" in line.text]
    assert "SuccessCriteriaMet" in [condition["type"] for condition in conditions]
