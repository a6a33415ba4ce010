"""The names of jobs and pods, in the place of a group's."""

import json

import pytest

JOB = "batch/v1 Job"
JOB_SET = "jobset.x-k8s.io/v1alpha2 JobSet"
LWS = "leaderworkerset.x-k8s.io/v1 LeaderWorkerSet"
COMMANDS = ["status", "why", "cost", "matrix", "report --file -", "pause", "resume"]


def add_group(cluster, name, owner=None, created="2026-01-01T00:00:00Z", **status):
    """The group ml/NAME, which selects the pods with the label group=NAME."""
    spec = {"selector": {"matchLabels": {"group": name}}, "remediation": {"pauseRequests": []}}
    group = cluster.add("failuregroups", f"ml/{name}", spec=spec, status=status)
    group["metadata"] |= {"creationTimestamp": created, "annotations": {"fusebox.dev/owner": owner} if owner else {}}
    return group


def add_pod(cluster, name, labels, owner):
    pod = cluster.add("pods", f"ml/{name}", labels)
    pod["metadata"]["ownerReferences"] = [dict(zip(["apiVersion", "kind", "name"], owner.split(), strict=True))]


def listed(cluster, *words):
    return [group["name"] for group in json.loads(cluster.output("status", "-o", "json", *words))["groups"]]


def paused(cluster):
    return [name for name, pauses in cluster.pauses().items() if pauses]


@pytest.fixture
def viewer(program):
    """Has rights in the namespace ml only. There, the JobSet train has one group, and the LWS serve has two."""
    program.state |= {"own_namespace": "ml", "current_namespace": "ml"}
    add_group(program, "train-0123abcd", f"{JOB_SET} train uid-1")
    labels = {"group": "train-0123abcd", "jobset.sigs.k8s.io/jobset-name": "train"}
    add_pod(program, "train-workers-0-0-x7", labels, f"{JOB} train-workers-0")
    for replica in "01":
        add_group(program, f"serve-{replica}-0123abcd", f"{LWS} serve uid-2")
        labels = {"group": f"serve-{replica}-0123abcd", "leaderworkerset.sigs.k8s.io/name": "serve"}
        add_pod(program, f"serve-{replica}", labels, "apps/v1 StatefulSet serve")
    return program


@pytest.mark.parametrize(
    "name",
    [
        "train",
        "ml/train",
        "jobset/train",
        "jobset/train -n ml",
        "JobSets/train",
        "js/train",
        "jobset.jobset.x-k8s.io/train",
        "trainjob/train",
        "train-workers-0-0-x7",
        "po/train-workers-0-0-x7",
    ],
)
def test_each_name_of_a_job_or_its_pod_finds_the_group(viewer, name):
    assert listed(viewer, *name.split()) == ["train-0123abcd"]


@pytest.mark.parametrize("command", COMMANDS)
def test_each_command_takes_kind_and_name(viewer, command):
    assert "train-" in viewer.output(*command.split(), "jobset/train", *["-o", "json"] * (command == "why"))


def test_created_group_is_found_without_the_right_to_list_pods(viewer):
    viewer.state["forbidden"] = ["pods"]
    assert listed(viewer, "train") == ["train-0123abcd"]


@pytest.mark.parametrize("name", ["web", "deploy/web", "rs/web-5d8f", "web-5d8f-x7"])
def test_hand_written_group_is_found_by_the_pods_that_it_selects(viewer, name):
    add_group(viewer, "mine")
    add_pod(viewer, "web-5d8f-x7", {"group": "mine", "pod-template-hash": "5d8f"}, "apps/v1 ReplicaSet web-5d8f")
    assert listed(viewer, name) == ["mine"]


def test_pod_that_has_gone_is_found_by_the_incident_that_names_it(viewer):
    add_group(viewer, "mine", incidents=[{"id": "1-1", "members": [{"name": "lost-x7"}]}])
    assert listed(viewer, "lost-x7") == ["mine"]


def test_name_of_a_group_goes_before_that_of_a_job(viewer):
    add_group(viewer, "train")
    assert (listed(viewer, "train"), listed(viewer, "jobset/train")) == (["train"], ["train-0123abcd"])


def test_namespace_called_like_a_kind_goes_before_the_kind(viewer):
    viewer.state["own_namespace"] = None
    viewer.add("failuregroups", "jobset/train", spec={"selector": {}})
    assert (listed(viewer, "jobset/train"), listed(viewer, "jobset/train", "-n", "ml")) == (
        ["train"],
        ["train-0123abcd"],
    )


def test_status_and_pause_cover_all_groups_of_a_job(viewer):
    assert listed(viewer, "serve") == ["serve-0-0123abcd", "serve-1-0123abcd"]
    viewer.output("pause", "lws/serve")
    assert paused(viewer) == ["ml/serve-0-0123abcd", "ml/serve-1-0123abcd"]


@pytest.mark.parametrize("command", ["why", "matrix", "report"])
def test_command_for_one_group_lists_the_groups_of_a_job_that_has_several(viewer, command):
    done = viewer.run(command, "lws/serve")
    assert (done.returncode, done.stdout) == (1, "")
    assert done.stderr == "kubectl fusebox: lws/serve has 2 groups; name one of: serve-0-0123abcd, serve-1-0123abcd\n"


@pytest.mark.parametrize("command", [*COMMANDS, "dashboard"])
def test_ambiguous_name_gets_one_line_and_changes_nothing(viewer, command):
    add_group(viewer, "train-4567abcd", f"{JOB} train uid-3")
    done = viewer.run(*command.split(), "train")
    assert (done.returncode, done.stdout) == (1, "")
    assert done.stderr == "kubectl fusebox: train is ambiguous in namespace ml; name one of: job/train, jobset/train\n"
    assert [method for method, _ in viewer.requests if method != "GET"] == []


def test_kind_without_a_group_is_reported_with_its_namespace(viewer):
    done = viewer.run("cost", "job/train", "-n", "ml")
    assert done.returncode == 1
    assert "there is no FailureGroup for job/train in namespace ml" in done.stderr


def test_name_of_a_job_means_its_newest_run(viewer):
    add_group(viewer, "train-4567abcd", f"{JOB_SET} train uid-0", created="2025-12-31T00:00:00Z")
    assert listed(viewer, "train") == ["train-0123abcd"]


def end(group):
    """Does what the operator does to a group that it keeps."""
    group["metadata"]["annotations"] |= {
        "fusebox.dev/ended": "2026-01-01T03:00:00Z",
        "fusebox.dev/keep-after-end-seconds": "259200",
    }
    group["spec"]["selector"]["matchLabels"]["fusebox.dev/ended"] = "true"
    error = {"pod": "night-0", "exitCode": 1, "errorLines": "CUDA out of memory"}
    group["status"] = {
        "incidents": [{"id": "1-1", "epoch": 1, "at": "2026-01-01T02:00:00Z", "firstError": error}],
        "conditions": [{"type": "Ready", "status": "False", "reason": "Ended", "message": "Its workload has gone."}],
    }


@pytest.mark.parametrize("command", ["why", "report --file -"])
def test_kept_group_gives_the_first_error_of_a_job_that_has_gone(viewer, command):
    end(add_group(viewer, "night-0123abcd", f"{JOB} night uid-3"))
    assert "CUDA out of memory" in viewer.output(*command.split(), "night")


def test_status_and_why_show_a_kept_group_as_ended_and_not_as_a_problem(viewer):
    end(add_group(viewer, "night-0123abcd", f"{JOB} night uid-3"))
    (row,) = json.loads(viewer.output("status", "night", "-o", "json"))["groups"]
    assert (row["reason"], row["problems"]) == ("Ended", [])
    assert viewer.output("why", "night").startswith(
        "ml/night-0123abcd has ended, and is kept for its incidents until 2026-01-04T03:00:00Z.\n"
    )


def test_why_shows_the_new_run_and_leads_to_the_kept_one(viewer):
    end(add_group(viewer, "train-4567abcd", f"{JOB_SET} train uid-0", created="2025-12-31T00:00:00Z"))
    rows = viewer.rows("why", "train")
    assert "CUDA out of memory" not in rows
    assert rows[-1] == "2025-12-31T00:00:00Z 1 kubectl fusebox why ml/train-4567abcd"


def test_kept_group_of_another_kind_does_not_make_a_running_job_ambiguous(viewer):
    end(add_group(viewer, "train-4567abcd", f"{JOB} train uid-0"))
    assert (listed(viewer, "train"), listed(viewer, "job/train")) == (["train-0123abcd"], ["train-4567abcd"])


@pytest.mark.parametrize("name", ["night", "job/night"])
def test_why_without_a_group_prints_the_events_that_remain_and_still_fails(viewer, name):
    for about, reporter, reason in [
        (f"{JOB} night", "fusebox.dev/operator", "GroupCreated"),
        (f"{JOB} night", "job-controller", "SuccessfulCreate"),
        ("fusebox.dev/v1alpha1 FailureGroup night-0123abcd", "fusebox.dev/operator", "FuseBurnt"),
        ("fusebox.dev/v1alpha1 FailureGroup night-2-0123abcd", "fusebox.dev/operator", "OfAnotherJob"),
    ]:
        subject = dict(zip(["apiVersion", "kind", "name"], about.split(), strict=True))
        viewer.add("events", f"ml/{reason}", involvedObject=subject, reportingComponent=reporter, reason=reason)
    done = viewer.run("why", name, "-o", "json")
    assert [event["reason"] for event in json.loads(done.stdout)["events"]] == ["GroupCreated", "FuseBurnt"]
    assert (done.returncode, len(done.stderr.splitlines())) == (1, 1)
    assert "failuregroup/night-0123abcd:\n" in viewer.run("why", name).stdout


def test_completion_offers_the_names_of_jobs(viewer):
    assert viewer.output("__complete", "why", "jobs").splitlines()[:-1] == ["jobset/train"]
