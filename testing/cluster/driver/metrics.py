"""Reads the operator's metrics, directly or through a Prometheus."""

import contextlib
import http.client
import ssl
import threading
from http import HTTPStatus

from embedded import metrics_reader

from . import api
from .manifests import Json

_REQUEST_SECONDS = 60
_SYSTEM = "/api/v1/namespaces/fusebox-system"
# The operator reviews only two new tokens of one caller at a time, and refuses a third.
_ONE_AT_A_TIME = threading.Lock()


def of_operator(pod: str) -> dict[str, float]:
    """The value of each series. Raises OSError if the pod does not answer."""
    found = api.request("GET", f"{_SYSTEM}/pods/{pod}")
    address, headers = found["status"]["podIP"], {}
    connection = http.client.HTTPConnection(address, 9090, _REQUEST_SECONDS)
    if "--metrics-authorization" in found["spec"]["containers"][0]["args"]:
        unverified = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        unverified.check_hostname, unverified.verify_mode = False, ssl.CERT_NONE
        connection = http.client.HTTPSConnection(address, 9090, timeout=_REQUEST_SECONDS, context=unverified)
        headers["Authorization"] = f"Bearer {_token()}"
    with _ONE_AT_A_TIME, contextlib.closing(connection):
        connection.request("GET", "/metrics", headers=headers)
        response = connection.getresponse()
        if response.status != HTTPStatus.OK:
            raise ConnectionError(f"{pod} answers GET /metrics with {response.status}")
        lines = [line.rsplit(" ", 1) for line in response.read().decode().splitlines() if line[:1] != "#"]
    return {series: float(value) for series, value in lines}


def _token() -> str:
    path = f"/api/v1/namespaces/{metrics_reader.NAMESPACE}/serviceaccounts/{metrics_reader.NAME}/token"
    return str(api.request("POST", path, {"spec": {}})["status"]["token"])


def scrape_settings(service_monitor: Json) -> Json:
    """The part of a scrape_config that the Prometheus operator writes for the ServiceMonitor's endpoint."""
    (endpoint,) = service_monitor["spec"]["endpoints"]
    names = {"honorLabels": "honor_labels", "scheme": "scheme", "bearerTokenFile": "bearer_token_file"}
    tls_names = {"insecureSkipVerify": "insecure_skip_verify"}
    # A field without a translation raises KeyError, so that no setting goes untested.
    settings = {names[key]: value for key, value in endpoint.items() if key not in ("port", "tlsConfig")}
    return settings | {"tls_config": {tls_names[key]: value for key, value in endpoint.get("tlsConfig", {}).items()}}


def reader_binding(namespace: str) -> Json:
    """Gives the chart's role for scrapers to the namespace's default account. It has the namespace's name."""
    rbac = "rbac.authorization.k8s.io"
    return {
        "apiVersion": f"{rbac}/v1",
        "kind": "ClusterRoleBinding",
        "metadata": {"name": namespace},
        "roleRef": {"apiGroup": rbac, "kind": "ClusterRole", "name": "fusebox-operator-fusebox-system-metrics-reader"},
        "subjects": [{"kind": "ServiceAccount", "name": "default", "namespace": namespace}],
    }
