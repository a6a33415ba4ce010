"""Lets promtool judge the operator's present metrics by the chart's alerts."""

import json
from pathlib import Path

from driver import ROOT
from sample_job import SampleJob

_MINUTES = 2


def fires(promtool: Path, alert: str, job: SampleJob, folder: Path) -> bool:
    """Whether the alert fires for the job's group, if its metrics stay as they are for two minutes."""
    own = f'namespace="{job.namespace}"'
    metrics = [(name, value) for name, value in job.cluster.operator_metrics().items() if own in name]
    expectation = {
        "expr": f'count(ALERTS{{alertname="{alert}", alertstate="firing", {own}}})',
        "eval_time": f"{_MINUTES}m",
        "exp_samples": [{"labels": "{}", "value": 1}],
    }
    series = [{"series": name, "values": f"{value}+0x{_MINUTES}"} for name, value in metrics]
    case = {"interval": "1m", "input_series": series, "promql_expr_test": [expectation]}
    file = folder / f"{job.namespace}-alert.json"
    file.write_text(json.dumps({"rule_files": [str(ROOT / "helm/fusebox/files/alerts.yaml")], "tests": [case]}))
    return bool(job.cluster.run(promtool, "test", "rules", file).returncode == 0)
