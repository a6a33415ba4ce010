"""The job in three pods of the embedded cluster, one on each node.

The test is their controller, and replaces a deleted pod at once, as a Job does. A real Job would count each deletion as
a failure, and wait for up to ten minutes before it creates the next pod.
"""

import itertools
from datetime import datetime

from driver.host_pods import host_spec, member
from driver.manifests import FUSEBOX_RUN, QUICK, failure_group
from fault_plan import PODS
from running_job import GRACE, SOURCES, RunningJob

# Where a pod finds the job's programs.
MOUNTED_SOURCES = "/job"


def pod_spec(command, folder, torch_environment, python_path=()):
    folders = {MOUNTED_SOURCES: SOURCES, "/shared": folder} | {str(each): each for each in python_path}
    variables = {"JOB_POD": "$(POD_NAME)", "JOB_FOLDER": "/shared", "HF_HUB_OFFLINE": 1}
    variables |= {"PYTHONPATH": ":".join(map(str, python_path))} if python_path else {}
    return host_spec(command, folders, torch_environment, variables)


class ClusterJob(RunningJob):
    def __init__(self, job, torch_environment, python_path=()):
        super().__init__(job)
        self.cluster = job.cluster
        self._python = torch_environment, python_path
        self._command = []
        self._numbers = itertools.count(1)

    def start(self, command, ranks_per_pod, options, detection=None):
        self.ranks_per_pod = ranks_per_pod
        self._command = [FUSEBOX_RUN, "--torchrun", f"--grace={GRACE}", "--restarts=1000", *options, "--", *command]
        self.driver.apply([failure_group("train", minMembers=PODS, detection=detection or QUICK)])
        self.pods = [self.create_pod(index) for index in range(PODS)]

    def create_pod(self, index):
        """Returns the name. Ranks follow the names, so the first pod always has rank 0."""
        name = f"train-{index}-{next(self._numbers)}"
        self.driver.apply([member("train", name, index, self._spec(index))])
        return name

    def _spec(self, index):
        spec = pod_spec(self._command, self.folder, *self._python)
        return spec | {"restartPolicy": "OnFailure", "terminationGracePeriodSeconds": 30}

    def output(self, pod):
        lines = self.driver.logs.lines(pod=pod, container="app")
        return "\n".join(line.text for line in lines if line.restarts == lines[-1].restarts)

    def burns(self, pod, epoch):
        """When the pod's agents have logged the burn of that epoch, in seconds of the wall clock."""
        lines = self.driver.logs.lines(f" WARNING {self.driver.namespace}/train#{epoch} fuse burnt: ", pod)
        return [datetime.fromisoformat(line.text.split()[0]).timestamp() for line in lines]

    def has_succeeded(self):
        return all(self.driver.pod(pod)["status"]["phase"] == "Succeeded" for pod in self.pods)
