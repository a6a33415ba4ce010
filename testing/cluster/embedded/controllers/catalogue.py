"""The job controllers that the cluster can run. testing/cluster/controllers/go.mod pins their versions."""

import argparse
from dataclasses import dataclass


@dataclass(frozen=True)
class Webhook:
    """`pod_label` marks the pods that it must see. The controller's own installation selects them in the same way."""

    manifest: str
    port: int
    pod_label: str | None = None


@dataclass(frozen=True)
class Controller:
    """`definitions` is a pattern for its CRDs in the Go module. `needs` names controllers that come before it."""

    name: str
    module: str
    package: str
    definitions: str
    webhook: Webhook | None = None
    needs: tuple[str, ...] = ()


_ALL = (
    Controller(
        "jobset",
        "sigs.k8s.io/jobset",
        "sigs.k8s.io/jobset",
        "config/components/crd/bases/*.yaml",
        Webhook("config/components/webhook/manifests.yaml", 19441, "jobset.sigs.k8s.io/jobset-name"),
    ),
    Controller(
        "lws",
        "sigs.k8s.io/lws",
        "sigs.k8s.io/lws/cmd",
        "config/crd/bases/*.yaml",
        Webhook("config/webhook/manifests.yaml", 19442, "leaderworkerset.sigs.k8s.io/name"),
    ),
    Controller(
        "trainjob",
        "github.com/kubeflow/trainer/v2",
        "github.com/kubeflow/trainer/v2/cmd/trainer-controller-manager",
        "manifests/base/crds/trainer.*.yaml",
        Webhook("manifests/base/webhook/manifests.yaml", 19443),
        needs=("jobset",),
    ),
    Controller(
        "pytorchjob",
        "github.com/kubeflow/training-operator",
        "./pytorchjob",
        "manifests/base/crds/kubeflow.org_pytorchjobs.yaml",
    ),
    Controller(
        "kueue",
        "sigs.k8s.io/kueue",
        "sigs.k8s.io/kueue/cmd/kueue",
        "config/components/crd/bases/*.yaml",
        Webhook("config/components/webhook/manifests.yaml", 19444),
        needs=("jobset",),
    ),
    Controller("volcano", "volcano.sh/volcano", "./volcano", "config/crd/volcano/bases/*.yaml"),
)
CONTROLLERS = {controller.name: controller for controller in _ALL}


def parse(text: str) -> list[Controller]:
    """The controllers that a value of --controllers names, and those that they need, in the order of their start."""
    names = list(CONTROLLERS) if text == "all" else text.split(",")
    for name in names:
        if name not in CONTROLLERS:
            raise argparse.ArgumentTypeError(f"'{name}' is no controller; give all, or some of {','.join(CONTROLLERS)}")
    wanted = {each for name in names for each in (name, *CONTROLLERS[name].needs)}
    return [controller for controller in _ALL if controller.name in wanted]
