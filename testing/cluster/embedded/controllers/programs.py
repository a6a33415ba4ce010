"""Builds each controller once, and keeps it in the cache with its CRDs and webhooks."""

import hashlib
import json
import shutil
from pathlib import Path

from .. import golang, progress
from ..layout import CACHE
from .catalogue import CONTROLLERS, Controller

_SOURCES = Path(__file__).resolve().parents[2] / "controllers"
_CACHE = CACHE / "controllers"


def obtain(controller: Controller) -> Path:
    """The folder with bin/NAME, definitions/ and webhooks.yaml; it appears when whole. The caller holds the lock."""
    wanted = _CACHE / f"{controller.name}-{_key(controller)}"
    if wanted.exists():
        return wanted
    progress.step(f"building the controller {controller.name} (up to 3 minutes)", always=True)
    go = golang.find()
    half = _CACHE / "building"
    shutil.rmtree(half, ignore_errors=True)
    module = shutil.copytree(_SOURCES, half / "module")
    source = _download(go, module, controller)
    (half / "definitions").mkdir()
    for definition in source.glob(controller.definitions):
        shutil.copyfile(definition, half / "definitions" / definition.name)
    if controller.webhook:
        shutil.copyfile(source / controller.webhook.manifest, half / "webhooks.yaml")
    if controller.name in ("trainjob", "kueue"):
        _replace_trainer(go, module)
    if controller.name == "volcano":
        _replace_volcano(go, module, source)
    golang.build(go, module, "-ldflags", "-s -w", "-o", half / "bin" / controller.name, controller.package)
    shutil.rmtree(module)
    return half.rename(wanted)


def _download(go: Path, module: Path, controller: Controller) -> Path:
    """The controller's sources, checked against go.sum."""
    return Path(json.loads(golang.call(go, module, "mod", "download", "-json", controller.module))["Dir"])


def _replace_trainer(go: Path, module: Path) -> None:
    """Trainer's generated OpenAPI file names a type that Kubernetes 1.37 has dropped. No controller needs that file."""
    trainer = CONTROLLERS["trainjob"]
    without_openapi = shutil.ignore_patterns("zz_generated.openapi.go")
    shutil.copytree(_download(go, module, trainer), module / "trainer", ignore=without_openapi)
    golang.call(go, module, "mod", "edit", f"-replace={trainer.module}=./trainer")


def _replace_volcano(go: Path, module: Path, source: Path) -> None:
    """A file of Volcano's scheduler, which the Job controller imports, names a type that Kubernetes has since moved."""
    copy = shutil.copytree(source, module / "patched", ignore=shutil.ignore_patterns("docs"))
    types = copy / "pkg/scheduler/api/types.go"
    old, new = '"k8s.io/kubernetes/pkg/scheduler/framework"', '"k8s.io/kube-scheduler/framework"'
    types.write_text(types.read_text().replace(old, new))
    golang.call(go, module, "mod", "edit", f"-replace={CONTROLLERS['volcano'].module}=./patched")


def _key(controller: Controller) -> str:
    digest = hashlib.sha256(repr((controller, golang.OPTIONS, golang.ENVIRONMENT)).encode())
    for source in sorted(path for path in _SOURCES.rglob("*") if path.is_file()):
        digest.update(hashlib.sha256(source.read_bytes()).digest())
    return digest.hexdigest()[:12]
