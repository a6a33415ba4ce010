"""PyTorch jobs in which a rank hangs, with this machine's PyTorch in place of an image."""

import json
import re
from pathlib import Path

from bench import Bench
from driver import ROOT, Json
from driver.host_pods import host_spec
from driver.manifests import IMAGE, one, pod_specs

_PODS = 2
_HUNG_RANK = 3


def check_report_under_jobset(bench: Bench, torch_environment: Path) -> None:
    """Runs the JobSet sample with two ranks under torchrun in each of two pods, and lets one rank sleep."""
    job = bench.job("jobset")
    command = ["torchrun", "--nproc-per-node=2", "/programs/with_ddp.py"]
    folders = {"/programs": ROOT / "testing/measure/ranks/programs", "/shared": job.folder}
    jobset = one(job.sample.objects(IMAGE), "JobSet")
    jobset["spec"]["replicatedJobs"][0]["template"]["spec"].update(completions=_PODS, parallelism=_PODS)
    pod_specs([jobset])[0].update(host_spec(command, folders, torch_environment, {"JOB_FOLDER": "/shared"}))
    job.apply([jobset])
    job.until("all ranks to train", lambda: len(_entries(bench, "trains")) == 2 * _PODS)
    job.until("progress", lambda: job.group_is("ApplicationProgressing"))

    (bench.folder / "request").write_text("sleep", encoding="utf-8")
    (bench.folder / "request").rename(bench.folder / f"fault-{_HUNG_RANK}-between")
    (hang,) = job.until("the hang", lambda: _entries(bench, "hangs"))
    pods = sorted(job.nodes())
    report = rf"No progress for \d+ s\. Rank {_HUNG_RANK} \({pods[1]}, process {hang['pid']}\) is in `?faults\.py:\d+"
    report += r"`?; 3 ranks wait in `?all_reduce"

    def logged() -> list[tuple[str, float]]:
        lines = job.logs.lines(after=hang["at"])
        return sorted((line.pod, line.at) for line in lines if re.match(f"fusebox-run: hang: {report}", line.text))

    job.until("the report in every log", lambda: len(logged()) >= _PODS)
    job.until("the report in kubectl describe", lambda: re.search(report, job.kubectl("describe", "fgrp")))
    processes = job.until("the status", lambda: job.status().get("hang", {}).get("processes"))
    assert [(each["rank"], each["pid"]) for each in processes] == [(_HUNG_RANK, hang["pid"])]
    assert [pod for pod, _ in logged()] == pods
    assert not job.incidents()
    bench.report(job, "a rank hangs: every log names it", max(at for _, at in logged()) - hang["at"])


def _entries(bench: Bench, what: str) -> list[Json]:
    log = bench.folder / "log.jsonl"
    lines = log.read_text(encoding="utf-8").split("\n")[:-1] if log.exists() else []
    return [entry for entry in map(json.loads, lines) if entry["what"] == what]
