"""The timers between a command's end and its next start interact, so their number must not grow unnoticed."""

import re

from release_support import run

MAX_DURATIONS = 83

AGENT = "agent/src/main/java/dev/fusebox/agent"
MEMBER = "core/src/main/java/dev/fusebox/core/member"
OPERATOR = "operator/src/main/java/dev/fusebox/operator"
JAVA_SOURCES = [
    *(f"{AGENT}/{name}" for name in ("application", "supervisor", "GracefulShutdown.java")),
    *(f"{MEMBER}/{name}" for name in ("OwnState.java", "group/ReportedFailures.java")),
    *(f"{OPERATOR}/{name}" for name in ("health", "repair", "rules", "hub/ExitQuestions.java")),
]
GO_SOURCES = ["run/internal/supervise", "run/internal/rendezvous", "run/internal/process/tail*"]

JAVA_DURATION = re.compile(r"static final (?:(?:long|int) (?=\w+_(?:NANOS|MILLISECONDS|SECONDS) )|Duration )(\w+) =")
GO_DURATION = re.compile(r"(?m)^\s*(?:const )?(\w+) += [0-9 *]*time\.(?:Second|Milli|Minute)")
UNIT_OR_BOUND = re.compile(r"SECOND_NANOS|MAX_\w*SECONDS")
# These classes measure, explain or forecast.
UNCOUNTED_CLASSES = {
    "EpochWork",
    "MissingRights",
    "NodeLeaseTracker",
    "ProgressTracker",
    "Rehearsal",
    "RepairStalls",
    "TimeLostTracker",
    "UnschedulablePods",
    "WaitReason",
}
# These classes time the start of a service's member, for which no command under fusebox-run waits.
UNCOUNTED_CLASSES |= {"AvailabilityTracker", "MemberStart", "StartRule"}


def durations(root, sources, pattern):
    for source in sources:
        files = [root / name for name in run("git", "ls-files", source, cwd=root).stdout.split()]
        assert files, f"{source} has moved; update its path here"
        for file in files:
            if file.suffix in {".java", ".go"} and file.stem not in UNCOUNTED_CLASSES and "_test." not in file.name:
                names = pattern.findall(file.read_text())
                yield from (f"{file.name}: {name}" for name in names if not UNIT_OR_BOUND.fullmatch(name))


def test_restart_has_no_more_named_durations_than_its_budget(root):
    found = [*durations(root, JAVA_SOURCES, JAVA_DURATION), *durations(root, GO_SOURCES, GO_DURATION)]
    assert len(found) <= MAX_DURATIONS, "use one of these durations, or remove one:\n" + "\n".join(found)
