"""What check predicts for a crash, a frozen pod and a lost node is what happens. Nine jobs run at once."""

import contextlib
import signal
import time

import pytest
from checked_workload import check, until_protected
from driver import Job, wait
from driver.cluster import ONE_OPERATOR, OPERATOR_NODE
from driver.host import processes_in, send
from driver.manifests import GROUP, RUN, batch_job, pair_of

# The agents of serving are impatient, so they start when the machine has calmed down.
PROFILES = ("unattended", "training", "serving")
FAULTS = ("LostNode", "FrozenPod", "Crash")
LOST_NODE = "node3"
PROGRAM = "echo program starts; exec sleep 3600"
# A job waits if it still does after twice the time of a replacement. Kubernetes' own eviction comes after 350 s.
WAITING_SECONDS, DEADLINE_SECONDS = 150, 280
NEW_LEADER_SECONDS = 60
HOSTNAME = "kubernetes.io/hostname"


def workload(profile, fault):
    """Its two pods need a node each. Only a job that is to lose a node may use that one."""
    labels = {GROUP: profile, RUN: "plain"}
    if profile == "serving":
        made = pair_of("StatefulSet", "work", PROGRAM, labels, podManagementPolicy="Parallel")
    else:
        ignored = {"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget", "status": "True"}]}
        made = batch_job("work", 2, PROGRAM, labels, backoffLimit=20, podFailurePolicy={"rules": [ignored]})
    required = "requiredDuringSchedulingIgnoredDuringExecution"
    affinity = {"podAntiAffinity": {required: [{"topologyKey": HOSTNAME, "labelSelector": {}}]}}
    if fault != "LostNode":
        others = {"key": HOSTNAME, "operator": "NotIn", "values": [LOST_NODE]}
        affinity["nodeAffinity"] = {required: {"nodeSelectorTerms": [{"matchExpressions": [others]}]}}
    made["spec"]["template"]["spec"] |= {"affinity": affinity, "terminationGracePeriodSeconds": 5}
    return made


class Case:
    def __init__(self, job, profile, fault):
        self.job, self.profile, self.fault = job, profile, fault
        self.name = f"{fault} under {profile}"
        self.predicted, self.began, self.pods, self.programs = "", 0.0, {}, set()

    def start(self):
        """A job that is to lose a node starts beside the operator's, so that this one stays free for a new pod."""
        job, loses_node = self.job, self.fault == "LostNode"
        if loses_node:
            job.cluster.kubectl("cordon", OPERATOR_NODE)
        job.apply([workload(self.profile, self.fault)])
        # A Job keeps each failed pod until there is a replacement, so its namespace would never end.
        job.cleanup.callback(job.kubectl, "delete", "jobs", "--all", "--wait=false")
        job.until("two scheduled pods", lambda: len(list(filter(None, job.nodes().values()))) == 2)
        if loses_node:
            job.cluster.kubectl("uncordon", OPERATOR_NODE)

    def until_running(self):
        self.job.until("both programs", lambda: len(self.running()) == 2)

    def predict(self):
        """Returns the text for a reader."""
        self.predicted = until_protected(self.job.cluster, self.job.namespace, "work").outcomes()[self.fault]
        return self.job.plugin("check", "work")

    def running(self, after=0.0):
        """The UIDs of the pods whose program has started after that time, and still runs."""
        return {
            line.uid for line in self.job.logs.lines("program starts", after=after) if processes_in(line.uid, "sleep")
        }

    def remember(self):
        self.until_running()
        self.pods = {pod["spec"]["nodeName"]: pod["metadata"] for pod in self.job.pods()}
        self.programs = set(processes_in(self.survivor(), "sleep"))
        self.began = time.time()

    def victim(self):
        """Each kind of fault has its own node, because a second failure on one would move the pod."""
        return self.pods[{"LostNode": LOST_NODE, "FrozenPod": "node2", "Crash": OPERATOR_NODE}[self.fault]]

    def survivor(self):
        return self.pods[OPERATOR_NODE if self.fault == "FrozenPod" else "node2"]["uid"]

    def observed(self):
        """The outcome in the words of check, from the processes and their logs."""
        restarted = self.running(after=self.began)
        if len(restarted) == 2:
            return "Restart" if restarted == {pod["uid"] for pod in self.pods.values()} else "Replace"
        programs = set(processes_in(self.survivor(), "sleep"))
        if programs == self.programs:
            return "the other program runs on"
        return "only one program has restarted" if programs else "Wait"


def inject_faults(cluster, cases):
    for case in cases:
        if case.fault == "Crash":
            case.remember()
            send(signal.SIGKILL, processes_in(case.victim()["uid"], "sleep"))
        elif case.fault == "FrozenPod":
            case.remember()
            case.job.fault("freeze", case.victim()["name"])
    for case in cases:
        if case.fault == "LostNode":
            case.remember()
    return cluster.fault("kill", f"node/{LOST_NODE}").at


@pytest.mark.long
@pytest.mark.rotating("minutes with the plugin")
@pytest.mark.usefixtures("injection")
def test_what_check_predicts_for_three_faults_under_three_profiles_happens(empty_cluster, cluster, job_folder, report):
    assert cluster.node_count() == 3, "the cases need a cluster of three nodes"
    cluster.install(ONE_OPERATOR, cluster.reserve_unattended(jobs=len(FAULTS)))
    repairs_begin = time.time() + NEW_LEADER_SECONDS
    with contextlib.ExitStack() as stack:
        stack.callback(cluster.restore_nodes)
        cases = []
        for profile in PROFILES:
            for fault in FAULTS:
                job = stack.enter_context(Job(cluster, profile, job_folder, unattended=profile == "unattended"))
                cases.append(Case(job, profile, fault))
                cases[-1].start()
            for case in cases:
                case.until_running()
        for case in cases:
            text = case.predict()
            report(text)
            (job_folder / f"check-{case.profile}-{case.fault}.txt").write_text(text, encoding="utf-8")
            assert max(map(len, text.splitlines())) <= 100
        wait(lambda: time.time() > repairs_begin, NEW_LEADER_SECONDS)

        last_fault = inject_faults(cluster, cases)
        predicted = {case.name: case.predicted for case in cases}
        observed = {}

        def agrees():
            observed.update({case.name: case.observed() for case in cases})
            return observed == predicted and time.time() > last_fault + WAITING_SECONDS

        wait(agrees, DEADLINE_SECONDS, poll_seconds=5)
        for name in predicted:
            report(f"| {name} | predicted: {predicted[name]} | happened: {observed[name]} |")
        assert observed == predicted
        for case in cases:
            if case.predicted == "Wait":
                assert check(cluster, case.job.namespace, "work").reasons(), f"check is green after {case.name}"
