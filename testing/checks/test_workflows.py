"""The configuration for GitHub."""

import pytest
import yaml
from release_support import run

ACTIONLINT = "github.com/rhysd/actionlint/cmd/actionlint@v1.7.12"


@pytest.fixture
def github(root):
    return lambda name: yaml.safe_load((root / ".github" / name).read_text())


def test_actionlint_finds_nothing_in_the_workflows(root):
    workflows = sorted(root.glob(".github/workflows/*.yml"))
    assert workflows
    assert run(root / "tools/go", "run", ACTIONLINT, *workflows, cwd=root).stdout == ""


def test_ci_workflow_checks_out_the_whole_history_and_calls_ci_run(github):
    steps = github("workflows/ci.yml")["jobs"]["test"]["steps"]
    assert steps[0]["with"]["fetch-depth"] == 0
    (script,) = (step["run"] for step in steps if "run" in step)
    assert ".ci/run" in script and "./fusebox test --release" in script


def test_release_workflow_starts_only_by_hand_and_builds_after_the_tests(github):
    workflow = github("workflows/release.yml")
    # YAML 1.1 reads the key "on" as true.
    assert list(workflow[True]) == ["workflow_dispatch"]
    release = workflow["jobs"]["release"]
    long_test = workflow["jobs"][release["needs"]]
    assert "test" in long_test["needs"] and "suite" in long_test["with"]
    assert long_test["uses"] == workflow["jobs"]["test"]["uses"] == "./.github/workflows/ci.yml"
    assert any("./fusebox release" in step.get("run", "") for step in release["steps"])


def test_each_folder_that_dependabot_watches_has_a_file_of_its_ecosystem(root, github):
    files = {
        "maven": ["pom.xml"],
        "gomod": ["go.mod"],
        "pip": ["pyproject.toml", "requirements.txt"],
        "github-actions": [".github/workflows"],
    }
    for update in github("dependabot.yml")["updates"]:
        for folder in update.get("directories") or [update["directory"]]:
            assert any((root / folder[1:] / name).exists() for name in files[update["package-ecosystem"]]), update
