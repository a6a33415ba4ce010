"""What an installation refuses by default, and the changelog's steps for those who relied on it."""

import http.client
import json
import shlex
from contextlib import closing, suppress
from pathlib import Path

import pytest
import yaml
from driver import ROOT, Job, Json
from driver.cluster import SYSTEM
from driver.host_pods import host_spec
from driver.manifests import PATIENT, STAY, failure_group, manifest, pair_of
from driver.metrics import reader_binding, scrape_settings


def start_prometheus(job: Job, program: Path, scrapes: dict[str, Json]) -> None:
    """Each of these scrapes has the operator's leader as its target."""
    address = job.cluster.get(SYSTEM, "pod", job.until("a leader", job.cluster.leader))["status"]["podIP"]
    target = {"static_configs": [{"targets": [f"{address}:9090"]}], "scrape_interval": "2s"}
    settings = {"scrape_configs": [{"job_name": name} | target | each for name, each in scrapes.items()]}
    (job.folder / "prometheus.json").write_text(json.dumps(settings))
    command = ["/program/prometheus", "--config.file=/settings/prometheus.json", "--storage.tsdb.path=/tmp/data"]
    spec = host_spec(command, {"/program": program.parent, "/settings": job.folder})
    job.apply([manifest("v1", "Pod", "prometheus", **spec)])
    job.until("Prometheus to run", lambda: job.pod("prometheus")["status"]["phase"] == "Running")


def ask_prometheus(job: Job, path: str) -> Json:
    """Empty while it starts."""
    address = job.pod("prometheus")["status"]["podIP"]
    with suppress(ConnectionError, ValueError), closing(http.client.HTTPConnection(address, 9090, 60)) as connection:
        connection.request("GET", f"/api/v1/{path}")
        return dict(json.load(connection.getresponse())["data"])
    return {}


def test_prometheus_reads_the_metrics_as_the_service_monitor_says_but_not_without_role_token_or_https(
    job: Job, promtool: str
) -> None:
    monitor = scrape_settings(job.cluster.service_monitor())
    without_token = {key: value for key, value in monitor.items() if key != "bearer_token_file"}
    scrapes = {"monitor": monitor, "without-token": without_token, "http": without_token | {"scheme": "http"}}
    start_prometheus(job, Path(promtool).resolve().with_name("prometheus"), scrapes)

    def errors_of_all_scrapes() -> Json | None:
        targets = ask_prometheus(job, "targets").get("activeTargets", [])
        errors = {each["labels"]["job"]: each["lastError"] for each in targets if each["health"] != "unknown"}
        return errors if errors.keys() == scrapes.keys() else None

    errors = job.until("each scrape's result", errors_of_all_scrapes)
    assert "403" in errors["monitor"]
    assert "401" in errors["without-token"]
    assert errors["http"]

    job.cluster.apply(job.namespace, reader_binding(job.namespace))
    job.cleanup.callback(job.cluster.kubectl, "delete", "clusterrolebinding", job.namespace)
    series = job.until("a series", lambda: ask_prometheus(job, "query?query=fusebox_leader").get("result"))
    assert [(each["metric"]["job"], each["value"][1]) for each in series] == [("monitor", "1")]
    assert job.cluster.operator_metrics()["fusebox_leader"] == 1


@pytest.mark.long
@pytest.mark.rotating("set-ups", cases=3)
def test_agents_in_plain_text_are_refused_and_named_until_their_workload_gets_the_agent_again(job: Job) -> None:
    snippet = job.cluster.get(SYSTEM, "configmap/fusebox-sidecar")["data"]["sidecar.yaml"]
    plain = yaml.safe_load(snippet)["spec"]["template"]["spec"]
    plain["initContainers"][0]["args"].append("--insecure")
    workload = pair_of("Deployment", "web", STAY, {})
    workload["spec"]["template"]["spec"] |= plain
    job.apply([workload, failure_group("web", minMembers=2, detection=PATIENT)])
    job.kubectl("rollout", "status", "deployment/web")

    def refusal() -> str:
        messages = (each["message"] for each in job.status().get("conditions", []) if each["type"] == "MembersInjected")
        return next((text for text in messages if all(pod in text for pod in job.nodes())), "")

    assert "the operator accepts only TLS" in job.until("a condition that names both pods", refusal)
    job.until("both agents to fail", lambda: len({line.pod for line in job.logs.lines("operator at")}) == 2)
    assert not job.group_is("FuseIntact")

    changelog = (ROOT / "CHANGELOG.md").read_text(encoding="utf-8").splitlines()
    (listing,) = (line for line in changelog if "serviceAccountToken.audience" in line)
    rows = [row for row in job.cluster.output(*shlex.split(listing)).splitlines() if row.startswith(job.namespace)]
    assert ["--insecure" in row and "fusebox.dev" in row for row in rows] == [True, True]

    job.kubectl("patch", "deployment/web", "--patch", snippet)
    job.until("an intact group", lambda: job.group_is("FuseIntact", healthy=2) and job.group_is("MembersInjected"))
