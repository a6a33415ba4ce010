"""The job under Fusebox: an Indexed Job on the embedded cluster, with a pod on each node."""

import json
import re
from contextlib import ExitStack
from pathlib import Path

from driver import Cluster, Job
from driver.host_pods import host_spec
from driver.manifests import FUSEBOX_RUN, INJECT, TRAINING, batch_job, failure_group, pod_specs
from setups import PROGRAMS, RANKS, Setup


class FuseboxJob(ExitStack):
    def __init__(self, setup: Setup, folder: Path, torch: Path) -> None:
        super().__init__()
        self._setup, self._folder, self._torch = setup, folder, torch
        self._configured = not setup.group
        self._epoch = 0

    def start(self) -> None:
        self._job: Job = self.enter_context(Job(Cluster(), "rivals", self._folder))
        words = self._setup.words
        command = [*([FUSEBOX_RUN, *words, "--"] if words else []), "python3", f"/programs/{self._setup.program}"]
        folders = {"/programs": PROGRAMS, "/shared": self._folder}
        spec = host_spec(command, folders, self._torch, {"JOB_FOLDER": "/shared", "JOB_HOST": "$(POD_NAME)"})
        apart = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "train"}}}
        spec["affinity"] = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}}
        workload = batch_job("train", RANKS, "", {"app": "train"} | (INJECT if words else TRAINING), backoffLimit=6)
        pod_specs([workload])[0].update(spec)
        self._job.apply([failure_group("train", minMembers=RANKS), workload] if words else [workload])

    def is_prepared(self) -> bool:
        if "--warm" in self._setup.words:
            texts = ["\n".join(line.text for line in self._job.logs.lines(pod=pod)) for pod in self._job.nodes()]
            if not all("is ready, with" in text.rpartition("fusebox-run: rank ")[2] for text in texts):
                return False
        # With a lower minMembers from the beginning, the job would start before its last pod.
        if not self._configured:
            self._job.patch_group(**self._setup.group)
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
