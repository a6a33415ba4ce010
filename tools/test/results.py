"""Adds up the JUnit reports of all three test runners. No other code prints the line `N passed, N failed`."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from xml.etree import ElementTree

# The class or package of a test, and its name, as its report gives them.
Case = tuple[str, str]


@dataclass
class Results:
    passed: int = 0
    # The name of each such test, with the reason.
    failed: list[str] = field(default_factory=list)
    skipped: list[str] = field(default_factory=list)
    # The failed tests. A failure of a whole suite or file has no entry here.
    cases: list[Case] = field(default_factory=list)

    def add(self, other: Results) -> None:
        self.passed += other.passed
        self.failed += other.failed
        self.skipped += other.skipped

    def summary(self, remarks: Sequence[str] = ()) -> str:
        """Names each skipped and each failed test, and ends with the counts."""
        lines = [f"skipped: {test}" for test in self.skipped] + [f"FAILED: {test}" for test in self.failed]
        return "\n".join([*lines, *remarks, f"{self.passed} passed, {len(self.failed)} failed"])


def read(reports: list[Path]) -> Results:
    results = Results()
    for report in reports:
        try:
            cases = list(ElementTree.parse(report).iter("testcase"))
        except ElementTree.ParseError as error:
            results.failed.append(f"{report}: the report is incomplete ({error})")
            continue
        for case in cases:
            problems = [*case.findall("failure"), *case.findall("error")]
            if problems:
                results.failed.append(_describe(case, problems[0]))
                results.cases += [(place, case.get("name", ""))] if (place := case.get("classname")) else []
            elif (skipped := case.find("skipped")) is not None:
                results.skipped.append(_describe(case, skipped))
            else:
                results.passed += 1
    return results


def durations(reports: list[Path]) -> list[str]:
    """A line for each test that these reports have timed, with its seconds first. The slowest comes first."""
    found = []
    for report in reports:
        with suppress(ElementTree.ParseError):
            found += [case for case in ElementTree.parse(report).iter("testcase") if case.get("time")]
    # JUnit writes a comma between thousands.
    rows = [(float(case.attrib["time"].replace(",", "")), case.get("classname"), case.get("name")) for case in found]
    return [f"{seconds:.1f}\t{place} {name}\n" for seconds, place, name in sorted(rows, key=lambda row: -row[0])]


def _describe(case: ElementTree.Element, outcome: ElementTree.Element) -> str:
    lines = (outcome.get("message") or outcome.text or "").splitlines()
    # go test frames a reason with such lines.
    reason = " ".join(word for line in lines if not line.startswith(("=== ", "--- ")) for word in line.split())
    return f"{case.get('classname')} {case.get('name')}: {reason[:200]}"
