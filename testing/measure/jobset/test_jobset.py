"""The rules by which the comparison with JobSet plans, builds and sums its runs. No test here starts a job."""

import sys
from pathlib import Path
from xml.etree import ElementTree

import comparison_chart
import jobset_page
import jobset_results
import pytest
import yaml
from driver import ROOT
from driver.manifests import one, pod_specs
from jobset_manifest import Folders, objects
from jobset_results import Result, plan
from jobset_setups import FAULTS, HANG, KILLED_POD, KILLED_RANK, LONG_SAVE, SETUPS
from jobset_summary import false_restarts_text, known_text, time_text

BY_NAME = {setup.name: setup for setup in SETUPS}


def sample_of(setup):
    file = ROOT / "deploy/samples" / BY_NAME[setup].settings.sample
    return list(yaml.safe_load_all(file.read_text(encoding="utf-8")))


def runs(*seconds, setup="fusebox", fault=HANG, **facts):
    return [Result(setup, fault, each, **facts) for each in seconds]


def planned_runs(setup, done):
    return [job.run for job in plan([BY_NAME[setup]], [HANG], 3, done)]


def jobset_of(setup):
    folders = Folders(Path(sys.prefix), Path("/agent"), Path("/job"))
    return one(objects(sample_of(setup), BY_NAME[setup].settings, ["node2", "node3"], folders), "JobSet")


def job_of(jobset):
    return jobset["spec"]["replicatedJobs"][0]["template"]["spec"]


def test_plan_gives_every_cell_its_first_run_before_any_second():
    jobs = plan(SETUPS, [*FAULTS, LONG_SAVE], 3, [])
    cells = [(job.setup.name, fault) for job in jobs for fault in job.faults]
    assert len(set(cells[: 7 * len(SETUPS)])) == 7 * len(SETUPS)


def test_plan_adds_only_missing_runs_and_does_not_count_errors():
    assert planned_runs("fusebox", runs(130) + runs(None, error="no start")) == [1, 2]


def test_plan_confirms_an_expected_lack_of_recovery_once():
    assert planned_runs("jobset", []) == [0]
    assert planned_runs("jobset", runs(None, setup="jobset")) == []


def test_plan_completes_a_cell_whose_first_run_was_a_surprise():
    assert planned_runs("jobset", runs(90, setup="jobset")) == [1, 2]
    assert planned_runs("fusebox", runs(None)) == [1, 2]


def test_plan_gives_each_lasting_fault_a_job_of_its_own():
    jobs = plan(SETUPS, [*FAULTS, LONG_SAVE], 1, [])
    assert {tuple(job.faults) for job in jobs if len(job.faults) > 1} == {(LONG_SAVE, KILLED_RANK, KILLED_POD)}


def test_results_are_read_as_written_and_a_broken_line_is_named(tmp_path):
    file, result = tmp_path / "results.jsonl", Result("jobset", HANG, 1.5, versions={"JobSet": "0.12.0"})
    jobset_results.append(file, result)
    assert jobset_results.read(file) == [result]
    file.write_text('{"setup": "jobset"', encoding="utf-8")
    with pytest.raises(ValueError, match="no result"):
        jobset_results.read(file)


@pytest.mark.parametrize("setup", ["fusebox", "fusebox-tuned"])
def test_job_of_fusebox_keeps_the_labels_policies_and_grace_of_its_sample(setup):
    jobset, shipped = jobset_of(setup), one(sample_of(setup), "JobSet")
    ours, sample = job_of(jobset), job_of(shipped)
    assert ours | {"template": None} == sample | {"template": None}
    assert ours["template"]["metadata"] == sample["template"]["metadata"]
    assert jobset["spec"]["failurePolicy"].items() >= shipped["spec"]["failurePolicy"].items()
    assert len({spec["terminationGracePeriodSeconds"] for spec in pod_specs([jobset, shipped])}) == 1


def test_tuned_setups_have_the_same_command_grace_and_number_of_restarts():
    jobsets = [*map(jobset_of, ("fusebox-tuned", "jobset-tuned", "in-place-tuned"))]
    assert (
        len({(*spec["containers"][0]["command"], spec["terminationGracePeriodSeconds"]) for spec in pod_specs(jobsets)})
        == 1
    )
    assert len({each["spec"]["failurePolicy"]["maxRestarts"] for each in jobsets}) == 1


def test_comparison_shows_the_published_results():
    """tools/generate copies the README's figures from that page."""
    results, page = jobset_results.read(jobset_page.PUBLISHED), jobset_page.PAGE.read_text(encoding="utf-8")
    assert jobset_page.filled(page, results) == page


def test_untuned_setups_run_the_same_command_with_the_same_variables():
    first, *others = (spec["containers"][0] for spec in pod_specs([*map(jobset_of, ("fusebox", "jobset", "in-place"))]))
    assert [(each["command"], each["env"]) for each in others] == [(first["command"], first["env"])] * 2


@pytest.mark.parametrize(
    ("made", "text"),
    [
        (runs(9.04, 12.4, 31), "12 (9.0 to 31)"),
        (runs(None), "over 180"),
        (runs(20, None, 30), "recovers in 2 of 3 runs, after 20 to 30"),
        (runs(None, job_failed=True), "job fails"),
        (runs(20) + runs(None, None, job_failed=True), "recovers in 1 of 3 runs, after 20"),
        ([], "–"),
    ],
)
def test_cell_shows_the_median_and_hides_no_run_without_recovery(made, text):
    assert time_text(made) == text


def test_others_know_of_a_hang_by_its_naming_and_of_other_faults_by_the_burn():
    assert known_text(runs(130, burn_seconds=120, naming_seconds=2)) == "2.0"
    assert known_text(runs(45, fault="frozen-pod", burn_seconds=30, naming_seconds=2)) == "30"
    assert known_text(runs(130, burn_seconds=120)) == "–"


def test_save_counts_as_a_false_restart_if_a_rank_is_new_or_the_job_stops():
    assert false_restarts_text(runs(60, None) + runs(70, restarted=True)) == "2 of 3"


def test_table_replaces_only_the_text_between_its_own_markers():
    other = "<!-- generated: results -->theirs<!-- end -->"
    page = jobset_page.filled(f"{other}<!-- generated: jobset -->stale<!-- end -->{other}", runs(133))
    assert (page.count(other), "stale" in page, "| 133 |" in page) == (2, False, True)
    with pytest.raises(ValueError, match="markers"):
        jobset_page.filled(other, [])


def test_chart_has_a_dot_for_each_run_and_words_for_a_cell_without_recovery():
    chart = ElementTree.fromstring(comparison_chart.draw(runs(130, 131, 135) + runs(None, setup="jobset")))
    assert len(chart.findall("{*}circle")) == 3
    assert {"131", "over 180"} <= {text.text for text in chart.findall("{*}text")}
