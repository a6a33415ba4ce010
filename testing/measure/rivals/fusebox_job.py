"""The job under Fusebox: an Indexed Job on the embedded cluster, with a pod on each node."""

import json
import re
from contextlib import ExitStack
from pathlib import Path

from driver import Cluster, Job
from driver.host_pods import host_spec
from driver.manifests import FUSEBOX_API, GROUP, RUN, batch_job, manifest
from setups import PROGRAMS, RANKS, Setup

# As in deploy/samples/job.yaml of release 0.5.0.
_JOB_POLICY = {
    "backoffLimit": None,
    "backoffLimitPerIndex": 3,
    "maxFailedIndexes": 0,
    "podFailurePolicy": {
        "rules": [{"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget", "status": "True"}]}]
    },
}


class FuseboxJob(ExitStack):
    def __init__(self, setup: Setup, folder: Path, torch: Path, cluster: Cluster) -> None:
        super().__init__()
        self._setup, self._folder, self._torch, self._cluster = setup, folder, torch, cluster
        self._configured = setup.min_members == RANKS
        self._epoch = 0

    def start(self) -> None:
        setup = self._setup
        self._job: Job = self.enter_context(Job(self._cluster, "rivals", self._folder))
        command = ["python3", f"/programs/{setup.program}"]
        folders = {"/programs": PROGRAMS, "/shared": self._folder}
        spec = host_spec(command, folders, self._torch, {"JOB_FOLDER": "/shared", "JOB_HOST": "$(POD_NAME)"})
        apart = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "train"}}}
        spec["affinity"] = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}}
        workload = batch_job("train", RANKS, "", {"app": "train", GROUP: setup.profile, RUN: "torchrun"}, **_JOB_POLICY)
        template = workload["spec"]["template"]
        template["spec"].update(spec)
        if setup.run_options:
            template["metadata"]["annotations"] = {"fusebox.dev/run-options": setup.run_options}
        profile = manifest(FUSEBOX_API, "FailureGroupProfile", setup.profile, **setup.profile_spec)
        self._job.apply([profile, workload] if setup.profile_spec else [workload])

    def is_prepared(self) -> bool:
        if "--warm" in self._setup.run_options:
            texts = ["\n".join(line.text for line in self._job.logs.lines(pod=pod)) for pod in self._job.nodes()]
            if not all("is ready, with" in text.rpartition("fusebox-run: rank ")[2] for text in texts):
                return False
        # With a lower minMembers from the beginning, the job would start before its last pod.
        if not self._configured:
            self._job.patch_group(minMembers=self._setup.min_members, elastic=True)
            self._configured = True
            return False
        return bool(self._job.group_is("Ready") and self._job.group_is("ApplicationProgressing"))

    def mark(self) -> None:
        self._epoch = self._job.status()["epoch"]

    def break_host(self, fault: str, host: str) -> float:
        made = self._job.fault(fault, host)
        self.callback(self._job.cluster.heal, made)
        return made.done_nanos / 1e9

    def blamed(self, fault: str) -> set[str]:
        status = self._job.status()
        (self._folder / f"status-after-{fault}.json").write_text(json.dumps(status, indent=2))
        messages = " ".join(each["message"] for each in status.get("incidents", []) if each["epoch"] >= self._epoch)
        return set(re.findall(r"train-\d+-\w+", messages) or status.get("hang", {}).get("pods", []))
