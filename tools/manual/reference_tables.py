"""The tables of the manual's reference, each as its header and rows."""

import re
from collections.abc import Callable

import sources
from sources import Row, SourceError, camel_case, enum_constants, string_constants

OPERATOR = "operator/src/main/java/dev/fusebox/operator/"
AGENT = "agent/src/main/java/dev/fusebox/agent/"


def _code(text: str) -> str:
    return f"`{text}`" if text else ""


def _sentence(text: str) -> str:
    """Leaves a first word such as fusebox-run or minMembers as it is."""
    return text[0].upper() + text[1:] if re.match(r"[a-z]+[ ,]", text) else text


def _enum(title: str, path: str, enum: str = "") -> list[Row]:
    return [[title, "meaning"], *([_code(camel_case(name)), text] for name, text in enum_constants(path, enum).items())]


def _classified(title: str, sentences: dict[str, str]) -> list[Row]:
    """Each sentence begins with its class and a colon, as in "Warning: the fuse burnt"."""
    rows = [["reason", title, "meaning"]]
    for name, text in sentences.items():
        kind, colon, meaning = text.partition(": ")
        if not colon:
            raise SourceError(f"the comment of {name} must begin with its {title} and a colon.")
        rows.append([_code(name), kind, _sentence(meaning)])
    return rows


def _conditions(*, reasons: bool) -> list[Row]:
    """A reason's comment begins with its condition and status, and a condition's does not."""
    sentences = string_constants(OPERATOR + "status/ConditionReason.java")
    chosen = {name: text for name, text in sentences.items() if bool(re.match(r"\w+=", text)) == reasons}
    if not reasons:
        return [["condition", "meaning"], *([_code(name), text] for name, text in chosen.items())]
    stalls = enum_constants(OPERATOR + "health/model/RemediationView.java", "Kind")
    chosen |= {camel_case(name): f"Stalled=True: {text}" for name, text in stalls.items()}
    header, *rows = _classified("condition", chosen)
    return [header, *sorted(rows, key=lambda row: row[1])]


def _rules(*enums: str) -> list[Row]:
    found = (enum_constants(f"{OPERATOR}health/job/recovery/{enum}.java") for enum in enums)
    return [
        ["rule", "its main case"],
        *([f"*{sources.words(name)}*", text] for each in found for name, text in each.items()),
    ]


def _failure_rules() -> list[Row]:
    """RecoveryTable asks the rules for moves after the first two. RecoveryTableTest compares the order."""
    header, *failures = _rules("FailureRule")
    return [header, *failures[:2], *_rules("MoveRule")[1:], *failures[2:]]


def _repair_reasons() -> list[Row]:
    messages = sources.enum_messages(OPERATOR + "rules/Reason.java")
    return [["reason", "message"], *([_code(camel_case(name)), text] for name, text in messages.items())]


def _findings() -> list[Row]:
    reasons = sources.go_reasons("plugin/internal/lint/finding.go")
    return [["reason", "meaning"], *([_code(name), _sentence(text)] for name, text in sorted(reasons.items()))]


def _options(rows: list[Row]) -> list[Row]:
    return [["option", "meaning"], *([_code(option), text] for option, text in rows)]


def _operator_metrics() -> list[Row]:
    return [["metric", "labels", "meaning"], *([_code(name), *rest] for name, *rest in sources.metrics(OPERATOR))]


def _agent_metrics() -> list[Row]:
    return [["metric", "meaning"], *([_code(name), text] for name, _, text in sources.metrics(AGENT + "health"))]


def _values() -> list[Row]:
    rows = sources.chart_values("helm/fusebox/values.yaml")
    return [["value", "default", "meaning"], *([_code(name), _code(default), text] for name, default, text in rows)]


def _triggers() -> list[Row]:
    return [
        row for row in _enum("`trigger`", "core/src/main/java/dev/fusebox/core/fuse/Trigger.java") if row[0] != "`None`"
    ]


TABLES: dict[str, Callable[[], list[Row]]] = {
    "types": lambda: _enum("type", OPERATOR + "facts/GroupType.java"),
    "conditions": lambda: _conditions(reasons=False),
    "reasons of conditions": lambda: _conditions(reasons=True),
    "problems": lambda: _classified("severity", string_constants(OPERATOR + "status/ProblemReason.java")),
    "outcomes": lambda: _enum("outcome", OPERATOR + "health/model/Protection.java", "Outcome"),
    "events on groups": lambda: _classified("type", string_constants(OPERATOR + "status/EventReason.java")),
    "events on workloads": lambda: _classified("type", string_constants(OPERATOR + "workload/WorkloadReason.java")),
    "metrics of the operator": _operator_metrics,
    "metrics of the agent": _agent_metrics,
    "kinds of failure": lambda: _enum("`how`", OPERATOR + "health/incident/FailureKind.java"),
    "timeline": lambda: _enum("`event`", OPERATOR + "health/incident/TimelineEvent.java"),
    "triggers": _triggers,
    "rules for starts": lambda: _rules("ObstacleRule"),
    "rules for pods": lambda: _rules("LostPodRule", "StuckJobRule"),
    "rules for waits": lambda: _rules("WaitRule"),
    "rules for failures": _failure_rules,
    "rules for slow jobs": lambda: _rules("SlowJobRule"),
    "rules for closed nodes": lambda: _rules("TaintRule"),
    "reasons against a repair": _repair_reasons,
    "findings": _findings,
    "options of fusebox-run": lambda: _options(sources.usage_options("run/internal/options/options.go")),
    "options of the agent": lambda: _options(sources.agent_options(AGENT + "CommandLineArguments.java")),
    "values": _values,
}
