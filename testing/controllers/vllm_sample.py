"""The vLLM sample for nodes without GPUs, with the real vLLM or with its stand-in."""

from pathlib import Path

import yaml
from driver import ROOT, Json
from driver.host_pods import host_spec
from driver.manifests import pod_specs

_ON_CPUS = [
    "--dtype=float32",
    "--enforce-eager",
    "--max-num-seqs=8",
    "--kv-cache-memory-bytes=100000000",
    "--kernel-config.enable_jit_warmup=false",
    "--disable-uvicorn-access-log",
]
_VARIABLES = {
    "VLLM_HOST_IP": "$(POD_IP)",
    "VLLM_NO_USAGE_STATS": 1,
    "HF_HUB_OFFLINE": 1,
    "VLLM_CPU_OMP_THREADS_BIND": "nobind",
    "VLLM_CACHE_ROOT": "/shared",
    "TORCHDYNAMO_DISABLE": 1,
}


def with_vllm(environment: Path, shared: Path) -> list[Json]:
    objects = _read()
    torch = Path(next(environment.glob("lib/*/site-packages/torch.pth")).read_text().strip())
    folders = {"/model": environment / "model", "/shared": shared, str(torch): torch}
    for spec in pod_specs(objects):
        program, verb, _model, *options = spec["containers"][0]["command"]
        _run_on_host(spec, host_spec([program, verb, "/model", *options, *_ON_CPUS], folders, environment, _VARIABLES))
        # With a small request, that of the agent would multiply the pod's share of a busy machine.
        spec["containers"][0]["resources"] = {"requests": {"cpu": "400m"}}
    return objects


def with_stand_in(load_seconds: int, shared: Path) -> list[Json]:
    objects = _read()
    folders = {"/program": Path(__file__).parent / "stand_in", "/shared": shared}
    for spec in pod_specs(objects):
        _run_on_host(spec, host_spec(["python3", "/program/server.py", str(load_seconds)], folders))
    return behind_shell(objects)


def behind_shell(objects: list[Json]) -> list[Json]:
    """Starts the server as vLLM's published manifest does: with sh -c, and without a hook or a time to drain."""
    for spec in pod_specs(objects):
        (container,) = spec["containers"]
        words = [word for word in container["command"] if not word.startswith("--shutdown-timeout")]
        container["command"] = ["/usr/bin/dash", "-c", " ".join(words)]
        container.pop("lifecycle", None)
    return objects


def _read() -> list[Json]:
    return list(yaml.safe_load_all((ROOT / "deploy/samples/vllm.yaml").read_text(encoding="utf-8")))


def _run_on_host(spec: Json, host: Json) -> None:
    (container,), (own,) = spec["containers"], host["containers"]
    container.update(own, volumeMounts=own["volumeMounts"] + container["volumeMounts"])
    spec["volumes"] += host["volumes"]
