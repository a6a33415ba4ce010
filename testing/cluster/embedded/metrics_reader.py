"""The account with whose tokens tests and measurements read metrics that need authorization."""

from .binaries import Binaries
from .command import run
from .layout import KUBECONFIG

NAMESPACE, NAME = "kube-system", "metrics-reader"


def create(binaries: Binaries) -> None:
    kubectl = binaries.program("kubectl"), f"--kubeconfig={KUBECONFIG}", "create"
    run(*kubectl, "serviceaccount", NAME, f"--namespace={NAMESPACE}")
    role = "--clusterrole=system:monitoring"
    run(*kubectl, "clusterrolebinding", NAME, role, f"--serviceaccount={NAMESPACE}:{NAME}")
