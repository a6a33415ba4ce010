"""What each controller is told, and what the API server is told of its webhooks."""

from typing import Any

from .catalogue import Controller, Webhook

WEBHOOK_ADDRESS = "127.0.0.1"

_OWN_CERTIFICATE_OFF = {"enable": False}
_SETTINGS: dict[str, dict[str, object]] = {
    "jobset": {
        "apiVersion": "config.jobset.x-k8s.io/v1alpha1",
        "internalCertManagement": _OWN_CERTIFICATE_OFF,
        # Only a JobSet with that restartStrategy uses it.
        "featureGates": {"InPlaceRestart": True},
    },
    "lws": {"apiVersion": "config.lws.x-k8s.io/v1alpha1", "internalCertManagement": _OWN_CERTIFICATE_OFF},
    "trainjob": {"apiVersion": "config.trainer.kubeflow.org/v1alpha1", "certManagement": _OWN_CERTIFICATE_OFF},
    "kueue": {
        "apiVersion": "config.kueue.x-k8s.io/v1beta2",
        "internalCertManagement": _OWN_CERTIFICATE_OFF,
        "integrations": {"frameworks": ["jobset.x-k8s.io/jobset"]},
        # Its visibility server would listen on every address.
        "featureGates": {"VisibilityOnDemand": False},
    },
}
_KUEUE_GROUPS = ("kueue.x-k8s.io", "jobset.x-k8s.io")

# Stands for the training operator's own init container, whose image no node has. tools/launch/busybox-image makes this.
_WAIT_FOR_MASTER = {
    "name": "init-pytorch",
    "image": "busybox.test/busybox:1",
    "command": ["sh", "-c", "until busybox nslookup -type=a {{.MasterAddr}}.$NS.svc.cluster.local; do sleep 2; done"],
    "env": [{"name": "NS", "valueFrom": {"fieldRef": {"fieldPath": "metadata.namespace"}}}],
}


def settings(controller: Controller, certificates: str) -> object | None:
    """The content of the file behind --config, if there is one. The webhook is the only port that it leaves open."""
    if controller.webhook is None:
        return [_WAIT_FOR_MASTER] if controller.name == "pytorchjob" else None
    webhook = {"host": WEBHOOK_ADDRESS, "port": controller.webhook.port}
    if controller.name != "trainjob":  # Trainer has no such setting, and looks below TMPDIR.
        webhook["certDir"] = certificates
    return {
        "kind": "Configuration",
        "leaderElection": {"leaderElect": False},
        "health": {"healthProbeBindAddress": "0"},
        "metrics": {"bindAddress": "0"},
        "webhook": webhook,
        **_SETTINGS[controller.name],
    }


def on_loopback(name: str, webhook: Webhook, shipped: dict[str, Any], authority: str) -> dict[str, Any]:
    """A controller's webhook configuration, with a URL on loopback in place of each service."""
    hooks = []
    for hook in shipped["webhooks"]:
        rule = hook["rules"][0]
        if name == "kueue" and rule["apiGroups"][0] not in _KUEUE_GROUPS:
            continue
        url = f"https://{WEBHOOK_ADDRESS}:{webhook.port}{hook['clientConfig']['service']['path']}"
        changes: dict[str, object] = {"clientConfig": {"url": url, "caBundle": authority}}
        if rule["resources"] == ["pods"]:
            changes["objectSelector"] = {"matchExpressions": [{"key": webhook.pod_label, "operator": "Exists"}]}
        hooks.append(hook | changes)
    return shipped | {"metadata": {"name": name}, "webhooks": hooks}
