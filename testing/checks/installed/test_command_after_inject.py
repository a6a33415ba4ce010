"""A TrainJob puts its own command into a template that has passed kubectl fusebox inject. These are dry runs."""

import pytest
import yaml
from admission import AGENT_FROM, OWNED, Admission, agent
from driver import Json
from driver.manifests import FUSEBOX_RUN, GROUP, RUN, pod_templates
from last_release import PROGRAMS, RELEASE


def pod_of(command: list[str]) -> Json:
    """Its profile gives the agent a restart rule, which must not be taken for that of JobSet."""
    labels = {GROUP: "custom", RUN: "torchrun", "jobset.sigs.k8s.io/jobset-name": "train"}
    containers = {"containers": [{"name": "node", "command": command}], "initContainers": [{"name": "fetch"}]}
    metadata = {"name": "p", "labels": labels} | yaml.safe_load(OWNED)
    return {"metadata": metadata, "spec": containers | {"automountServiceAccountToken": False}}


@pytest.mark.parametrize("of_runtime", [[], ["default"]])
def test_command_that_comes_after_inject_is_wrapped_as_without_inject(admit: Admission, of_runtime: list[str]) -> None:
    injected = admit.inject(pod_of(of_runtime))
    injected["spec"]["containers"][0]["command"] = ["work"]
    pod, expected = admit.dry_run(injected, "plain"), admit.dry_run(pod_of(["work"]), "plain")
    assert pod["spec"]["containers"][0]["command"][0] == FUSEBOX_RUN
    assert pod["spec"]["containers"] == expected["spec"]["containers"]
    assert pod["metadata"]["annotations"] == expected["metadata"]["annotations"] | {AGENT_FROM: "inject"}
    assert agent(pod)["readinessProbe"] == agent(expected)["readinessProbe"]


def test_command_that_comes_after_the_released_inject_is_wrapped_and_keeps_that_agent(admit: Admission) -> None:
    (injected,) = pod_templates(yaml.safe_load((PROGRAMS / "injected-runtime.yaml").read_text(encoding="utf-8")))
    injected["metadata"]["name"] = "p"
    injected["metadata"]["labels"]["jobset.sigs.k8s.io/jobset-name"] = "train"
    injected["spec"]["containers"][0]["command"] = ["work"]
    pod = admit.dry_run(injected, "plain")
    command = pod["spec"]["containers"][0]["command"]
    assert (command[0], command[-1]) == (FUSEBOX_RUN, "work")
    assert [each["image"] for each in pod["spec"]["initContainers"]] == [f"fusebox/agent:{RELEASE}"]


def test_command_stays_in_a_template_whose_agent_is_not_marked_as_injected(admit: Admission) -> None:
    injected = admit.inject(pod_of(["default"]))
    injected["spec"]["containers"][0]["command"] = ["work"]
    del injected["metadata"]["annotations"][AGENT_FROM]
    assert admit.dry_run(injected, "plain")["spec"]["containers"][0]["command"] == ["work"]
