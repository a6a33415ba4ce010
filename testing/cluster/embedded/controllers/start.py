"""Installs a controller's CRDs and webhooks, and starts its program."""

import json
import shlex
import shutil
import socket
from functools import partial
from pathlib import Path

from .. import cgroups, pki, processes, progress, waiting
from ..binaries import Binaries
from ..command import run
from ..layout import KUBECONFIG, PKI, STATE
from . import configuration, programs
from .catalogue import Controller, Webhook

START_SECONDS = 300
_APPLY = ("apply", "--server-side", "--force-conflicts", "--validate=false", "-f")


def start(binaries: Binaries, controller: Controller) -> None:
    """Returns when the API server accepts the controller's objects. A second call completes an interrupted one."""
    built = programs.obtain(controller)
    kubectl = partial(run, binaries.program("kubectl"), f"--kubeconfig={KUBECONFIG}", deadline=START_SECONDS)
    definitions = kubectl(*_APPLY, built / "definitions", "--output=name").split()
    # kubectl ends with an error if it looks for a condition while a new definition has none.
    for state in ("jsonpath={.status.acceptedNames.listKind}", "condition=Established"):
        kubectl("wait", f"--for={state}", f"--timeout={START_SECONDS}s", *definitions)
    if not processes.find(controller.name):
        _start_program(controller, built)
    if webhook := controller.webhook:
        waiting.until(partial(_listens, webhook), f"{controller.name} listens", START_SECONDS, controller.name)
        as_json_lines = ("create", "--dry-run=client", "--validate=false", "--output=jsonpath={@}{'\\n'}", "-f")
        for line in kubectl(*as_json_lines, built / "webhooks.yaml").splitlines():
            hooks = configuration.on_loopback(controller.name, webhook, json.loads(line), pki.encoded("ca.crt"))
            kubectl(*_APPLY, "-", stdin=json.dumps(hooks))
    progress.step(f"the controller {controller.name} runs")


def _start_program(controller: Controller, built: Path) -> None:
    folder = STATE / "controllers" / controller.name
    certificates = folder / "k8s-webhook-server/serving-certs"
    _copy_certificate(certificates)
    if settings := configuration.settings(controller, str(certificates)):
        (folder / "config.json").write_text(json.dumps(settings, indent=1))
    launcher = [*cgroups.in_control_plane(), *_after(f"export TMPDIR={shlex.quote(str(folder))}")]
    if controller.name == "kueue":
        # Kueue reads a certificate from a fixed path, so it gets an /etc of its own.
        _copy_certificate(folder / "etc/kueue/metrics/certs")
        launcher += ["unshare", "--mount", *_after(f"mount --bind {shlex.quote(str(folder / 'etc'))} /etc")]
    processes.start(
        built / "bin" / controller.name,
        f"--kubeconfig={KUBECONFIG}",
        *([f"--config={folder}/config.json"] if settings else []),
        *(["--zap-log-level=info"] if controller.webhook else []),
        log=controller.name,
        launcher=launcher,
    )


def _after(command: str) -> list[str]:
    return ["sh", "-c", f'{command} && exec "$@"', "sh"]


def _copy_certificate(into: Path) -> None:
    """The API server's own certificate is valid for loopback."""
    into.mkdir(mode=0o700, parents=True, exist_ok=True)
    for ending in ("crt", "key"):
        shutil.copy(PKI / f"apiserver.{ending}", into / f"tls.{ending}")


def _listens(webhook: Webhook) -> bool:
    with socket.socket() as probe:
        probe.settimeout(1)
        return probe.connect_ex((configuration.WEBHOOK_ADDRESS, webhook.port)) == 0
