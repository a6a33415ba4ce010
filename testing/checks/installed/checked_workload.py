"""kubectl fusebox check WORKLOAD on the embedded cluster."""

import json
from typing import NamedTuple

from driver import Cluster, Json, until


class Check(NamedTuple):
    exit_code: int
    report: Json

    def reasons(self) -> set[str]:
        return {problem["reason"] for problem in self.report["problems"]}

    def advice(self) -> str:
        """All messages and remedies."""
        return " ".join(f"{each['message']} {each.get('remedy', '')}" for each in self.report["problems"])

    def forecast(self) -> Json:
        (only,) = self.report["forecasts"]
        return dict(only)

    def outcomes(self) -> dict[str, str]:
        return {each["fault"]: each["outcome"] for each in self.forecast()["faults"]}


def check(cluster: Cluster, namespace: str, workload: str, *options: str) -> Check:
    done = cluster.run("kubectl", "fusebox", "check", workload, "-n", namespace, "-ojson", *options)
    assert done.stdout, done.stderr
    return Check(done.returncode, json.loads(done.stdout))


def until_found(cluster: Cluster, namespace: str, workload: str, words: str) -> Check:
    """Waits until check fails, with these words in a message or remedy."""

    def found() -> Check | None:
        result = check(cluster, namespace, workload)
        print(result.exit_code, result.report["problems"])
        return result if result.exit_code == 1 and words in result.advice() else None

    return until(f"check {workload} to fail, and to name {words}", found, poll_seconds=2)


def until_protected(cluster: Cluster, namespace: str, workload: str) -> Check:
    """Waits until check finds no problem, and says that a crash restarts the job."""

    def protected() -> Check | None:
        result = check(cluster, namespace, workload)
        print(result.exit_code, result.report["problems"])
        running = not result.reasons() and result.forecast().get("agentVersions")
        return result if running and (result.exit_code, result.outcomes()["Crash"]) == (0, "Restart") else None

    return until(f"check {workload} to find no problem", protected, poll_seconds=2)
