"""Pods that run this machine's programs, because the nodes cannot pull an image with Python or PyTorch."""

from collections.abc import Mapping, Sequence
from pathlib import Path

from .manifests import IMAGE, Json, failure_group, manifest

# Many ranks share few cores.
ONE_THREAD = dict.fromkeys(("OMP_NUM_THREADS", "MKL_NUM_THREADS", "OPENBLAS_NUM_THREADS"), "1")


def host_spec(
    command: Sequence[str],
    folders: Mapping[str, Path],
    python: Path = Path("/usr"),
    variables: Mapping[str, object] | None = None,
) -> Json:
    """The spec of a pod with the container `app`.

    `folders` maps paths in the pod to folders of this machine; only /shared is writable. `python` is the environment
    whose programs come first on the PATH. A variable's value may refer to $(POD_NAME) and $(POD_IP).
    """
    # The interpreter of a virtual environment is a link to another installation.
    system = ["/usr", "/lib", "/lib64", "/etc/alternatives", python, (python / "bin/python3").resolve().parents[1]]
    places = dict(enumerate({**{str(path): path for path in system}, **folders}.items()))
    mounts = [{"name": f"host-{n}", "mountPath": at, "readOnly": at != "/shared"} for n, (at, _) in places.items()]
    volumes = [{"name": f"host-{n}", "hostPath": {"path": str(path)}} for n, (_, path) in places.items()]
    # The image has neither users nor /tmp.
    values: Json = {"PATH": f"{python}/bin:/usr/bin:/bin", "USER": "app", "HOME": "/tmp", **ONE_THREAD}
    values |= {"PYTHONDONTWRITEBYTECODE": "1", "GLOO_SOCKET_IFNAME": "eth0", **(variables or {})}
    environment = [field_variable("POD_NAME", "metadata.name"), field_variable("POD_IP", "status.podIP")]
    container = {
        "name": "app",
        "image": IMAGE,
        "command": list(command),
        "env": environment + [{"name": name, "value": str(value)} for name, value in values.items()],
        "volumeMounts": [*mounts, {"name": "tmp", "mountPath": "/tmp"}],
        # Less than the agent's request, so that the imports of a restart do not starve the agent.
        "resources": {"requests": {"cpu": "20m"}},
    }
    return {"containers": [container], "volumes": [*volumes, {"name": "tmp", "emptyDir": {}}]}


def use_host_python(spec: Json, python: Path) -> None:
    """Replaces the image in a sample's pod. Its command, variables and volumes stay."""
    (container,) = spec["containers"]
    variables = {each["name"]: each["value"] for each in container.get("env", [])}
    host = host_spec(container["command"], {}, python, variables)
    (own,) = host["containers"]
    container.update(image=IMAGE, env=own["env"], volumeMounts=own["volumeMounts"] + container["volumeMounts"])
    spec["volumes"] += host["volumes"]


def field_variable(name: str, path: str) -> Json:
    return {"name": name, "valueFrom": {"fieldRef": {"fieldPath": path}}}


def member(group: str, name: str, index: int, spec: Json) -> Json:
    """A pod without an owner. Successive indices take the three nodes in turn."""
    pod = manifest("v1", "Pod", name, **{"nodeName": f"node{index % 3 + 1}", "terminationGracePeriodSeconds": 1} | spec)
    pod["metadata"]["labels"] = {"app": group, "fusebox.dev/inject": "true"}
    return pod


def group_of(name: str, specs: list[Json], **group: object) -> list[Json]:
    """A FailureGroup, and its pods NAME-0, NAME-1 and so on."""
    pods = [member(name, f"{name}-{index}", index, spec) for index, spec in enumerate(specs)]
    return [failure_group(name, minMembers=len(pods), **group), *pods]
