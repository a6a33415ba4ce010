"""PyTorch jobs in which a rank hangs, with this machine's PyTorch in place of an image."""

import json
import re
from pathlib import Path

import yaml
from bench import Bench
from cluster_job import container_and_volumes
from sample_job import SampleJob
from samples import Json, one, pod_specs

_ROOT = Path(__file__).resolve().parents[2]
_PODS = 2
_HUNG_RANK = 3


def check_report_under_jobset(bench: Bench, torch_environment: Path) -> None:
    """Runs the JobSet sample with two ranks under torchrun in each of two pods, and lets one rank sleep."""
    job = bench.job("jobset")
    container, volumes = container_and_volumes("", bench.folder, torch_environment)
    container["command"] = ["torchrun", "--nproc-per-node=2", "/programs/with_ddp.py"]
    container["volumeMounts"].append({"name": "programs", "mountPath": "/programs", "readOnly": True})
    volumes.append({"name": "programs", "hostPath": {"path": str(_ROOT / "testing/measure/ranks/programs")}})
    jobset = one(job.sample.objects(container["image"]), "JobSet")
    jobset["spec"]["replicatedJobs"][0]["template"]["spec"].update(completions=_PODS, parallelism=_PODS)
    pod_specs([jobset])[0].update(containers=[container], volumes=volumes)
    job.apply([jobset])
    job.until("all ranks to train", lambda: len(_entries(bench, "trains")) == 2 * _PODS)
    job.until("progress", lambda: job.group_is("ApplicationProgressing"))

    (bench.folder / "request").write_text("sleep", encoding="utf-8")
    (bench.folder / "request").rename(bench.folder / f"fault-{_HUNG_RANK}-between")
    (hang,) = job.until("the hang", lambda: _entries(bench, "hangs"))
    pods = sorted(pod["metadata"]["name"] for pod in job.pods())
    report = rf"No progress for \d+ s\. Rank {_HUNG_RANK} \({pods[1]}, process {hang['pid']}\) is in `?faults\.py:\d+"
    report += r"`?; 3 ranks wait in `?all_reduce"

    def logged() -> list[tuple[str, float]]:
        lines = (line for line in job.logs.lines() if line.at > hang["at"])
        return sorted((line.pod, line.at) for line in lines if re.match(f"fusebox-run: hang: {report}", line.text))

    job.until("the report in every log", lambda: len(logged()) >= _PODS)
    job.until("the report in kubectl describe", lambda: re.search(report, job.kubectl("describe", "fgrp")))
    processes = job.until("the status", lambda: job.group()["status"].get("hang", {}).get("processes"))
    assert [(each["rank"], each["pid"]) for each in processes] == [(_HUNG_RANK, hang["pid"])]
    assert [pod for pod, _ in logged()] == pods
    assert not job.incidents()
    bench.report(job, "a rank hangs: every log names it", max(at for _, at in logged()) - hang["at"])


def start_hang_check(bench: Bench, torch_environment: Path) -> SampleJob:
    """Applies hang-check.yaml without its GPUs."""
    job = bench.job("jobset")
    objects = list(yaml.safe_load_all((_ROOT / "deploy/samples/hang-check.yaml").read_text(encoding="utf-8")))
    (spec,) = pod_specs(objects)
    container, volumes = container_and_volumes("", bench.folder, torch_environment)
    container["volumeMounts"] += spec["containers"][0]["volumeMounts"]
    spec["containers"][0].update(container)
    spec["volumes"] += volumes
    job.apply(objects)
    return job


def _entries(bench: Bench, what: str) -> list[Json]:
    log = bench.folder / "log.jsonl"
    lines = log.read_text(encoding="utf-8").split("\n")[:-1] if log.exists() else []
    return [entry for entry in map(json.loads, lines) if entry["what"] == what]
