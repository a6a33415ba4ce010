"""The cluster of the measurement, and the order in which it runs the planned jobs."""

import re
import shutil
import tempfile
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, replace
from datetime import UTC, datetime
from pathlib import Path

import jobset_manifest
import jobset_results
from driver import ROOT, Cluster, Job, api, node_marks, until
from driver.cluster import IMAGE_ARCHIVES, ONE_OPERATOR, OPERATOR_NODE
from driver.host import tool
from driver.output import note
from embedded import cgroups, golang
from jobset_results import PlannedJob, Result
from jobset_setups import BAD_NODE, LIMIT_SECONDS, LOST_NODE
from jobset_trial import Trial, is_ready
from timetable import Timetable

FOLDER = ROOT / "target/jobset"
_CONTROLLERS = ROOT / "testing/cluster/controllers"
# Jobs share these nodes if their fault leaves the node alone.
_SHARED_NODES = [f"node{number}" for number in range(2, 6)]
# One job at a time has these. Fusebox repairs nothing while several nodes of so small a cluster are silent.
_OWN_NODES = [f"node{number}" for number in range(6, 10)]
# A new leader repairs nothing for a minute, and waits for the whole fence time.
_NEW_LEADER_SECONDS = 75


class Bench:
    def __init__(self, results: Path, side_by_side: int) -> None:
        self._results, self._side_by_side = results, side_by_side
        self._cluster, self.timetable = Cluster(), Timetable()
        self._torch = Path(tool("tools/torch-environment"))
        self._versions = self._read_versions()
        self._leader_is_old_at = 0.0

    def start(self, fusebox_jobs: int) -> None:
        """Replaces the cluster that is up, because its controllers and Fusebox's memory of nodes would count."""
        cluster = self._cluster
        note("building JobSet's agent and the images, and starting the cluster")
        agent = "sigs.k8s.io/jobset/cmd/in-place-restart-agent"
        golang.build(golang.find(), _CONTROLLERS, "-ldflags", "-s -w", "-o", f"{FOLDER}/agent/", agent)
        tool("tools/launch/build-images")
        cluster.control("down")
        cluster.control("up", f"--nodes={1 + len(_SHARED_NODES + _OWN_NODES)}", "--controllers", "jobset")
        cluster.load(tool("tools/launch/busybox-image"))
        # With the share of one node among so many, the operator would fail to renew its Lease while pods start.
        for cgroup in cgroups.CONTROL_PLANE, f"{cgroups.TREE}/{OPERATOR_NODE}":
            cgroups.favour(cgroup, shares=8)
        if fusebox_jobs:
            cluster.load(IMAGE_ARCHIVES["agent"], IMAGE_ARCHIVES["operator"])
            cluster.install(ONE_OPERATOR, cluster.reserve_unattended(fusebox_jobs))
            self._leader_is_old_at = time.monotonic() + _NEW_LEADER_SECONDS
        self._versions["Kubernetes"] = api.request("GET", "/version")["gitVersion"].lstrip("v")

    def stop(self) -> None:
        self._cluster.control("down")

    def run(self, jobs: list[PlannedJob]) -> None:
        """A job on a bad node restarts all the time, so no timed job runs beside it."""
        untimed = [job for job in jobs if job.never_recovers]
        # A second lost node would have to wait for the first, and so joins the timed jobs.
        untimed = [job for job in untimed if job not in [each for each in untimed if LOST_NODE in each.faults][1:]]
        alone = [job for job in jobs if BAD_NODE in job.faults and job not in untimed]
        self._run_together(untimed, len(untimed) + 1)
        self._run_together([job for job in alone if job.run == 0], 1)
        self._run_together([job for job in jobs if job not in untimed + alone], self._side_by_side)
        self._run_together([job for job in alone if job.run > 0], 1)

    def _run_together(self, jobs: list[PlannedJob], sharing: int) -> None:
        with ThreadPoolExecutor(1) as own, ThreadPoolExecutor(sharing) as shared:
            for job in jobs:
                (own if _needs_own_nodes(job) else shared).submit(self._run, job)

    def _run(self, planned: PlannedJob) -> None:
        setup, left = planned.setup, list(planned.faults)
        nodes = _OWN_NODES if _needs_own_nodes(planned) else _SHARED_NODES
        ours, folder = setup.settings.fusebox, FOLDER
        try:
            self.timetable.sleep(max(0, self._leader_is_old_at - time.monotonic()) if ours else 0)
            folder = Path(tempfile.mkdtemp(prefix="-".join([setup.name, *left, ""]), dir=FOLDER))
            shutil.copy(Path(__file__).with_name("train.py"), folder)
            if nodes is _OWN_NODES:
                until("the last job to leave its nodes", lambda: all([*map(_restore, nodes)]), poll_seconds=1)
            job = Job(self._cluster, setup.name, folder, fusebox=ours, unattended=ours)
            try:
                trial = Trial(setup, job, self.timetable)
                folders = jobset_manifest.Folders(self._torch, FOLDER / "agent", folder)
                sample = self._cluster.read(f"deploy/samples/{setup.settings.sample}")
                trial.start(jobset_manifest.objects(sample, setup.settings, nodes, folders))
                while left:
                    self._record(planned, trial.run(left[0], is_last=len(left) == 1))
                    del left[0]
            finally:
                job.close()
        except InterruptedError:
            return
        except Exception as error:  # noqa: BLE001 - no failure of one trial may end the others
            (folder / "error.txt").write_text(traceback.format_exc(), encoding="utf-8")
            note(f"a job of {setup.name} has failed, and the others go on; its logs are in {folder}")
            for fault in left:
                self._record(planned, Result(setup.name, fault, error=repr(error).replace(str(ROOT), ".")))

    def _record(self, planned: PlannedJob, result: Result) -> None:
        date = datetime.now(UTC).isoformat(timespec="seconds")
        result = replace(result, date=date, settings=asdict(planned.setup.settings), versions=self._versions)
        jobset_results.append(self._results, result)
        late = "the job failed" if result.job_failed else f"over {LIMIT_SECONDS} s"
        outcome = result.error or (f"{result.seconds} s" if result.seconds else late)
        note(f"{result.setup}, {result.fault}: {outcome}, at a load of {result.load}")

    def _read_versions(self) -> dict[str, str]:
        (jobset,) = re.findall(r"sigs.k8s.io/jobset v(\S+)", (_CONTROLLERS / "go.mod").read_text(encoding="utf-8"))
        return {
            "Fusebox": tool("tools/version"),
            "commit": self._cluster.run("git", "rev-parse", "--short", "HEAD").stdout.strip(),
            "JobSet": jobset,
            "PyTorch": self._torch.name.rpartition("-")[2],
        }


def _needs_own_nodes(job: PlannedJob) -> bool:
    """A job leaves a bad node through a taint or the scheduler's choice, which other jobs would feel or sway."""
    return LOST_NODE in job.faults or (BAD_NODE in job.faults and not job.never_recovers)


def _restore(node: str) -> bool:
    """Takes one step towards a node that is Ready, released and empty. Returns whether it is."""
    if not is_ready(node):
        return False
    # Besides Fusebox's taint, the node may have that of the fencing.
    node_marks.change(node, lambda found: found["spec"].pop("taints", None))
    node_marks.clear(node)
    return not api.request("GET", f"/api/v1/pods?fieldSelector=spec.nodeName={node}")["items"]
