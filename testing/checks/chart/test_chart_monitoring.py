"""Metrics, scrapes, the dashboard and the alerts."""

import json
import re
import subprocess
from pathlib import Path

from rendered_chart import named


def test_service_offers_the_metrics_port_by_default(render):
    assert named(render().one("Service")["spec"]["ports"], "metrics")["port"] == 9090


def test_no_object_names_the_metrics_port_when_metrics_are_disabled(render):
    assert "9090" not in json.dumps(render("--set=metrics.enabled=false,networkPolicy.enabled=true").objects)


def test_disabled_metrics_demand_a_token_that_the_operator_cannot_authorize(render):
    chart = render("--set=metrics.enabled=false,metrics.authorization=false")
    assert "--metrics-authorization" in chart.operator["args"]
    assert chart.verbs("subjectaccessreviews") == {}


def test_service_monitor_scrapes_over_https_with_a_token_by_default(render):
    chart = render("--set=monitoring.serviceMonitor=true")
    (endpoint,) = chart.one("ServiceMonitor")["spec"]["endpoints"]
    assert "--metrics-authorization" in chart.operator["args"]
    assert (
        named(chart.one("Service")["spec"]["ports"], endpoint["port"])["appProtocol"] == endpoint["scheme"] == "https"
    )
    assert "bearerTokenFile" in endpoint
    assert "prometheus.io/" not in json.dumps(chart.objects)


def test_service_monitor_sends_no_token_over_http_without_authorization(render):
    chart = render("--set=monitoring.serviceMonitor=true,metrics.authorization=false")
    assert "--metrics-authorization" not in chart.operator["args"]
    assert chart.one("ServiceMonitor")["spec"]["endpoints"] == [{"port": "metrics", "honorLabels": True}]


def test_pod_monitor_scrapes_the_health_port_of_the_agents(render):
    chart = render("--set=monitoring.podMonitor=true")
    (endpoint,) = chart.one("PodMonitor")["spec"]["podMetricsEndpoints"]
    assert named(chart.agent["ports"], endpoint["port"]) == {"name": "fusebox-health", "containerPort": 7118}


def test_dashboard_has_the_label_by_which_grafana_finds_it(render):
    dashboard = render("--set=monitoring.dashboard=true").one("ConfigMap", "fusebox-operator-dashboard")
    assert dashboard["metadata"]["labels"]["grafana_dashboard"] == "1"
    assert json.loads(dashboard["data"]["fusebox.json"])["panels"]


def test_prometheus_rule_contains_the_alerts(render):
    groups = render("--set=monitoring.rules=true").one("PrometheusRule")["spec"]["groups"]
    assert "FuseboxNodeHeld" in [rule["alert"] for group in groups for rule in group["rules"]]


# The marker keeps this case with the chart's others: the quick tests download nothing.
def test_each_alert_fires_on_its_fault_and_none_in_normal_operation(promtool):
    cases = Path(__file__).with_name("alerts-test.yaml")
    done = subprocess.run([promtool, "test", "rules", cases], capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr


# Two replicas lead one after the other. The scrape of the second has put its own namespace and node on each series.
HISTORY = {
    '{pod="first", LABEL="bad"}': "0 0 2 2 2 2",
    '{pod="second", LABEL="own", exported_LABEL="bad"}': "0 0 0 0 1 1",
    '{pod="first", LABEL="good"}': "0 0 0 0 0 0",
}


def test_history_panels_add_up_the_leaders_and_leave_out_what_never_failed(root, promtool, tmp_path):
    cases = []
    for panel in json.loads((root / "helm/fusebox/files/dashboard.json").read_text(encoding="utf-8"))["panels"]:
        query = panel["targets"][0]["expr"]
        if "$__range" in query:
            metric, label = re.search(r"fusebox_\w+", query)[0], re.search(r"sum by \((\w+)", query)[1]
            series = [{"series": metric + key.replace("LABEL", label), "values": each} for key, each in HISTORY.items()]
            expected = {"labels": f'{{{label}="bad"}}', "value": 3 / 3600 if "seconds" in metric else 3}
            check = {"expr": query.replace("$__range", "1h"), "eval_time": "5m", "exp_samples": [expected]}
            cases.append({"interval": "1m", "input_series": series, "promql_expr_test": [check]})
    assert cases
    file = tmp_path / "panels.json"
    file.write_text(json.dumps({"tests": cases}))
    done = subprocess.run([promtool, "test", "rules", file], capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr
