"""kubectl fusebox check WORKLOAD, and the dry run of a bare check."""

import json
from pathlib import Path

import pytest
import yaml

LABELS = {"fusebox.dev/group": "training", "fusebox.dev/run": "torchrun"}
FAULTS = ["Crash", "Hang", "FrozenPod", "LostNode", "BadNode", "Drain"]
PROTECTION = {
    "profile": "training",
    "wrappedContainers": ["trainer"],
    "agentVersions": ["0.6.0"],
    "faults": [
        {"fault": "Crash", "outcome": "Restart", "noticed": "at once", "follows": "All programs start again."},
        *(
            {"fault": fault, "outcome": "Wait", "noticed": "after 10 s", "follows": "It waits.", "improve": "Do more."}
            for fault in FAULTS[1:]
        ),
    ],
}
CHART = {"app.kubernetes.io/name": "fusebox-operator"}
DEFAULTS = Path(__file__).resolve().parents[3] / "plugin/internal/inject/defaults.yaml"
INJECTED = {"app": "store", "fusebox.dev/inject": "true"}
GROUP_DEFAULTS = {"minMembers": 2, "remediation": {"mode": "Observe", "podAction": "Restart", "nodeAction": "None"}}
WAITS_FOR_OPERATOR = (
    "While the operator is down, a new pod's command does not start, because only Fusebox knows its rank. "
    "To change that, state the rank and the master's address in the manifest."
)
NOTIFIES = {"faults": [{"fault": fault, "outcome": "Notify"} for fault in FAULTS]}


def template(labels, **container):
    trainer = {"name": "trainer", "image": "train", "command": ["python", "train.py"], **container}
    return {"metadata": {"labels": labels}, "spec": {"restartPolicy": "Never", "containers": [trainer]}}


def problem(severity, reason, **fields):
    return {"severity": severity, "reason": reason, "message": f"About {reason}.", **fields}


class Namespace:
    """The namespace ml in a cluster with the chart."""

    def __init__(self, program):
        self.program = program
        self.object = program.add("namespaces", "ml")
        self.settings = program.add("configmaps", "fusebox-system/fusebox-sidecar", CHART)
        self.settings["data"] = yaml.safe_load(DEFAULTS.read_text(encoding="utf-8"))["data"]

    def job(self, labels=LABELS, pods=2, agents=True, **spec):
        spec = {"completions": 2, "parallelism": 2, "template": template(labels), **spec}
        job = self.program.add("jobs", "ml/train", spec=spec)
        for index in range(pods):
            pod = self.program.add("pods", f"ml/train-{index}", labels | {"batch.kubernetes.io/job-name": "train"})
            pod["metadata"]["ownerReferences"] = [{"apiVersion": "batch/v1", "kind": "Job", "name": "train"}]
            pod["spec"] = {"initContainers": [{"name": "fusebox-agent"}] if agents else []}
        return job

    def group(self, name="train-5d41", owner="batch/v1 Job train uid", **status):
        spec = {"selector": {"matchLabels": {"batch.kubernetes.io/job-name": "train"}}}
        status = {"conditions": [{"type": "Ready", "status": "True"}], "protection": PROTECTION, **status}
        labels = {"fusebox.dev/profile": "training"} if owner else {}
        group = self.program.add("failuregroups", f"ml/{name}", labels, spec=spec, status=status)
        group["metadata"]["annotations"] = {"fusebox.dev/owner": owner} if owner else {}
        return group

    def event(self, about, message, second=0):
        subject = {"kind": "Job", "name": "train", "uid": about}
        fields = {"reason": "GroupNotCreated", "message": message, "reportingComponent": "fusebox.dev/operator"}
        time = f"2026-01-01T00:00:{second:02}.000000Z"
        self.program.add("events", f"ml/event-{second}", involvedObject=subject, eventTime=time, **fields)

    def text(self, workload="job/train"):
        done = self.program.run("check", workload, "-n", "ml")
        assert done.stderr == ""
        assert max(map(len, done.stdout.splitlines())) <= 100
        return done.stdout

    def check(self, workload="job/train"):
        """The exit code, the reasons of the problems, and the whole report."""
        print(self.text(workload))
        done = self.program.run("check", workload, "-n", "ml", "-o", "json")
        report = json.loads(done.stdout)
        return done.returncode, [each["reason"] for each in report["problems"]], report


@pytest.fixture
def ml(program):
    return Namespace(program)


def outcomes(report):
    (forecast,) = report["forecasts"]
    assert [each["fault"] for each in forecast["faults"]] == FAULTS
    return {each["outcome"] for each in forecast["faults"]}


@pytest.mark.parametrize("name", ["job/train", "train", "train-1", "pod/train-1", "train-5d41", "ml/train"])
@pytest.mark.parametrize("owner", ["batch/v1 Job train uid", ""], ids=["created", "hand-written"])
def test_each_name_of_a_protected_job_gives_the_operators_forecast(ml, name, owner):
    ml.job()
    ml.group(owner=owner)
    forecasts = [{"groups": ["train-5d41"], **PROTECTION}]
    report = {"namespace": "ml", "kind": "Job", "name": "train", "forecasts": forecasts, "problems": [], "unknown": []}
    assert ml.check(name) == (0, [], report | {"notes": [WAITS_FOR_OPERATOR]})


def test_text_names_the_set_up_each_fault_and_each_remedy(ml):
    ml.job()
    protection = PROTECTION | {"faults": PROTECTION["faults"][:2]}
    ml.group(protection=protection, problems=[problem("Warning", "Later", remedy="Change it.")])
    assert ml.text().splitlines() == [
        "Job ml/train",
        "  group:             train-5d41",
        "  profile:           training",
        "  wrapped container: trainer",
        "  agent version:     0.6.0",
        "",
        "FAULT         NOTICED     WHAT FOLLOWS",
        "a crash       at once     All programs start again.",
        "a hang        after 10 s  It waits.",
        "                          To improve: Do more.",
        "",
        "While the operator is down, a new pod's command does not start, because only Fusebox knows its rank.",
        "To change that, state the rank and the master's address in the manifest.",
        "",
        "Warning Later",
        "  About Later.",
        "  Remedy: Change it.",
    ]


@pytest.mark.parametrize(("severity", "exit_code"), [("Warning", 0), ("Error", 1)])
def test_only_an_error_of_the_operator_gives_exit_code_1(ml, severity, exit_code):
    ml.job()
    ml.group(problems=[problem(severity, "Later")])
    assert ml.check()[:2] == (exit_code, ["Later"])


def test_long_words_and_control_characters_stay_within_100_columns(ml):
    ml.job()
    long = "\33[2J" + "W" * 300
    fault = {"fault": "Later", "outcome": "Later", "noticed": long[:63], "follows": long, "improve": long}
    ml.group("g" * 200, protection=PROTECTION | {"faults": [fault]}, problems=[problem("Error", long, remedy=long)])
    assert "\33" not in ml.text()


def test_finding_in_the_manifest_is_printed_once_if_the_operator_has_it_too(ml):
    ml.job(template=template(LABELS, command=[]))
    group = ml.group()
    assert ml.check()[:2] == (1, ["CommandNotWrapped"])
    group["status"]["problems"] = [problem("Error", "CommandNotWrapped")]
    assert [each["message"] for each in ml.check()[2]["problems"]] == ["About CommandNotWrapped."]


def test_replicas_share_equal_forecasts_and_problems(ml):
    spec = {"leaderWorkerTemplate": {"size": 2, "workerTemplate": template(LABELS)}}
    ml.program.add("leaderworkersets", "ml/chat", spec=spec)
    owner = "leaderworkerset.x-k8s.io/v1 LeaderWorkerSet chat uid"
    for index in range(5):
        ml.group(f"chat-{index}", owner, problems=[problem("Warning", "Shared")])
    updated = PROTECTION | {"agentVersions": ["0.7.0"]}
    ml.group("chat-5", owner, protection=updated, problems=[problem("Error", "Own"), problem("Warning", "Shared")])
    exit_code, reasons, report = ml.check("lws/chat")
    assert (exit_code, reasons, [len(each["groups"]) for each in report["forecasts"]]) == (1, ["Own", "Shared"], [5, 1])
    assert {"Error Own in chat-5", "Warning Shared"} <= set(ml.text("lws/chat").splitlines())


@pytest.mark.parametrize(
    ("job", "exit_code", "reason", "outcome"),
    [
        ({"labels": {}, "agents": False}, 0, "NoGroup", "Unnoticed"),
        ({"labels": {"fusebox.io/group": "training"}, "agents": False}, 1, "MistypedKey", "Unnoticed"),
        ({"pods": 1, "completions": 1, "parallelism": 1}, 1, "GroupNotCreated", "Unnoticed"),
        ({"labels": {}, "agents": False, "template": template(LABELS)}, 1, "PodsOlderThanLabels", "Unnoticed"),
        ({}, 1, "GroupNotCreated", "Unnoticed"),
        ({"pods": 0, "suspend": True}, 0, "Suspended", "Unknown"),
        ({"pods": 0}, 0, "NoPods", "Unknown"),
    ],
)
@pytest.mark.parametrize("name", ["job/train", "train"])
def test_job_without_a_group_is_told_why(ml, name, job, exit_code, reason, outcome):
    ml.job(**job)
    found = ml.check(name)
    assert (*found[:2], outcomes(found[2])) == (exit_code, [reason], {outcome})


def test_job_without_a_group_gets_the_operators_last_event_on_this_run(ml):
    uid = ml.job()["metadata"]["uid"]
    ml.event(uid, "The profile is unknown.", second=2)
    ml.event(uid, "A request was refused.", second=1)
    ml.event("earlier-run", "It has one pod.", second=3)
    assert [each["message"] for each in ml.check()[2]["problems"]] == ["The profile is unknown."]


def test_namespace_without_injection_is_an_error_unless_the_template_has_the_agent(ml):
    job = ml.job(pods=0, suspend=True)
    ml.program.state["injects"] = False
    assert ml.check()[:2] == (1, ["NamespaceWithoutInjection"])
    job["spec"] = json.loads(ml.program.output("inject", "-f-", stdin=json.dumps(job)))["spec"]
    assert ml.check()[:2] == (0, ["Suspended"])


def test_namespace_outside_watch_namespaces_is_an_error(ml):
    ml.job(agents=False)
    chart = yaml.safe_load(ml.settings["data"]["inject.yaml"])
    ml.settings["data"]["inject.yaml"] = json.dumps(chart | {"watchNamespaces": ["other"]})
    assert ml.check()[:2] == (1, ["NamespaceNotWatched"])


def test_good_status_is_not_trusted_while_no_operator_is_ready(ml):
    ml.job()
    ml.group()
    ml.program.state["deployments"][0]["status"] = {}
    assert ml.check()[:2] == (1, ["OperatorNotReady"])


def test_viewer_gets_the_forecast_and_is_told_what_it_may_not_read(ml):
    ml.job()
    ml.group()
    ml.program.state |= {"own_namespace": "ml", "forbidden": ["jobs", "create pods"]}
    exit_code, reasons, report = ml.check()
    assert (exit_code, reasons, outcomes(report)) == (0, [], {"Restart", "Wait"})
    assert [each.partition(":")[0] for each in report["unknown"]] == [
        "Mistakes in the manifest",
        "Whether the operator runs",
    ]


def test_misspelt_workload_fails_also_for_a_viewer_who_may_not_read_its_kind(ml):
    ml.program.state |= {"own_namespace": "ml", "forbidden": ["jobs"]}
    done = ml.program.run("check", "job/typo", "-n", "ml")
    assert done.returncode == 1
    assert "job/typo shows no pod and no group, and cannot be read: your account may not get" in done.stderr


def test_viewer_is_told_that_injection_is_unknown(ml):
    ml.job(pods=0, suspend=True)
    ml.program.state |= {"own_namespace": "ml", "forbidden": ["create pods"], "injects": False}
    exit_code, reasons, report = ml.check()
    assert (exit_code, reasons) == (0, ["Suspended"])
    assert report["unknown"][-1].startswith("Whether a new pod gets the agent")


def test_faults_are_unknown_until_the_operator_has_written_the_protection(ml):
    ml.job()
    del ml.group()["status"]["protection"]
    exit_code, reasons, report = ml.check()
    assert (exit_code, reasons, outcomes(report)) == (0, [], {"Unknown"})
    assert "the operator has not written" in report["unknown"][0]
    assert "wrapped container: unknown" in ml.text()


def test_kept_group_of_an_earlier_run_does_not_count_as_protection(ml):
    ml.group()["metadata"]["annotations"]["fusebox.dev/ended"] = "2026-01-01T00:00:00Z"
    for name in "train", "job/train":
        assert "kubectl fusebox why ml/train-5d41" in ml.program.run("check", name, "-n", "ml").stderr
    ml.job(labels={}, agents=False)
    assert ml.check()[:2] == (0, ["NoGroup"])


@pytest.mark.parametrize("name", ["absent", "job/absent", "jobset/absent", "pod/absent"])
def test_workload_that_does_not_exist_gets_one_line(ml, name):
    done = ml.program.run("check", name, "-n", "ml")
    assert (done.returncode, done.stdout, len(done.stderr.splitlines())) == (1, "", 1)
    assert "absent in namespace ml" in done.stderr


@pytest.mark.parametrize(
    ("state", "line"),
    [
        ({}, "ok       injection by label in namespace ml"),
        ({"injects": False}, "note     A labelled pod gets no agent in namespace ml"),
        ({"forbidden": ["create pods"]}, "unknown  injection by label in namespace ml"),
        ({"namespaces": []}, "note     namespace ml does not exist"),
    ],
)
def test_bare_check_tests_injection_by_a_dry_run_and_keeps_its_exit_code(ml, state, line):
    ml.program.state |= state
    assert line in ml.program.output("check", "-n", "ml")


class Service(Namespace):
    """A service with hand-written groups. Their status has no problem, so each one is the plugin's own."""

    def __init__(self, program, kind):
        super().__init__(program)
        self.kind, self.name, self.objects = kind, f"{kind}/store", [self.object]

    def workload(self, name="store", replicas=3, labels=INJECTED):
        template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "server", "image": "store"}]}}
        spec = {"replicas": replicas, "template": template}
        self.objects.append(self.program.add(f"{self.kind}s", f"ml/{name}", spec=spec))
        owner = ("StatefulSet", name) if self.kind == "statefulset" else ("ReplicaSet", f"{name}-5d41")
        for index in range(replicas):
            pod = self.program.add("pods", f"ml/{name}-{index}", labels | {"pod-template-hash": "5d41"})
            pod["metadata"]["ownerReferences"] = [{"apiVersion": "apps/v1", "kind": owner[0], "name": owner[1]}]
            pod["spec"] = {"initContainers": [{"name": "fusebox-agent"}] if labels == INJECTED else []}

    def own_group(self, name="store", app="store", **spec):
        spec = {"selector": {"matchLabels": {"app": app}}, **GROUP_DEFAULTS, **spec}
        selected = sum(pod["metadata"]["labels"]["app"] == app for pod in self.program.state["pods"])
        status = {"members": {"selected": selected}, "protection": NOTIFIES}
        group = self.program.add("failuregroups", f"ml/{name}", spec=spec, status=status)
        self.objects.append({key: group[key] for key in ("apiVersion", "kind", "metadata", "spec")})

    def check_files(self):
        """The exit code, and the reasons of the findings."""
        text = "\n---\n".join(map(json.dumps, self.objects))
        print(self.program.run("check", "-f", "-", stdin=text).stdout)
        done = self.program.run("check", "-f", "-", "-o", "json", stdin=text)
        objects = json.loads(done.stdout)["objects"]
        return done.returncode, [finding["reason"] for each in objects for finding in each["findings"]]


@pytest.fixture(params=["statefulset", "deployment"])
def store(program, request):
    return Service(program, request.param)


@pytest.mark.parametrize(
    ("workload", "group", "reasons"),
    [
        ({}, {}, []),
        ({"replicas": 1}, {}, []),
        ({}, {"app": "stor"}, ["SelectorMismatch"]),
        ({}, {"minMembers": 4}, ["MinMembersTooHigh"]),
        ({}, {"remediation": {"podAction": "Evict", "nodeAction": "Cordon"}}, ["RepairNotApplied"]),
        ({"labels": {"app": "store"}}, {}, ["AgentMissing"]),
    ],
)
def test_mistake_is_the_same_error_in_the_files_and_on_the_cluster(store, workload, group, reasons):
    store.workload(**workload)
    store.own_group(**group)
    expected = (1 if reasons else 0, reasons)
    assert store.check_files() == expected
    assert store.check(store.name)[:2] == expected
    assert store.check("store")[:2] == expected
    text = store.text(store.name)
    assert not [word for word in ("torchrun", "fusebox.dev/group", "quota") if word in text]


def test_group_over_two_workloads_is_not_judged_by_one_of_them(store):
    store.workload()
    store.workload("arbiter", replicas=2)
    store.own_group(minMembers=5)
    assert store.check_files() == (0, [])
    assert store.check(store.name)[:2] == (0, [])


def test_service_without_replicas_keeps_its_group(store):
    store.workload(replicas=0)
    store.own_group()
    assert store.check_files() == (0, [])
    assert store.check(store.name)[:2] == (0, ["NoPods"])


def test_service_without_a_group_is_told_to_write_one_whatever_other_groups_ask(store):
    store.workload()
    store.workload("cache", labels=INJECTED | {"app": "cache"})
    store.own_group("cache", "cache", remediation={"podAction": "Evict"})
    exit_code, reasons, report = store.check(store.name)
    assert (exit_code, reasons) == (0, ["NoGroup"])
    assert report["problems"][0]["remedy"].startswith("Write a FailureGroup")
