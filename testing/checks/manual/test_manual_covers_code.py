#!/usr/bin/env python3
"""Checks the documentation against the code, in both directions, and the form of the pages for users.

What a page names must exist: links and their headings, tests, programs, metrics and values of the chart. What the code offers must be
documented: routes, events, fields, options, metrics, labels, ports, values and alerts. Java tests hold the FailureGroup's fields
(api), its conditions and events (DocumentedTest) and the reasons of the repair rules (RulesTest).

Prints one line per mistake and, last, "N passed, N failed".
"""

import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[1]
LINK = re.compile(r"\[[^\]]*\]\(([^)\s]+)\)")
CODE = re.compile(r"`([^`\n]+)`")
# On these pages every capitalised word in backticks is a class.
MAPS = {"ARCHITECTURE.md", "CONTRIBUTING.md"}

# Words as wc counts them, in README.md, SECURITY.md and docs outside develop.
MOST_WORDS = 23_000
MOST_WORDS_IN_CELL = 20
# Generated from the CustomResourceDefinition's descriptions.
GENERATED = {"docs/reference/failuregroup.md"}
# Released charts, definitions and help texts name these.
RELEASED = [
    "docs/runbooks.md",
    "docs/concepts/fuse-model.md",
    "docs/concepts/protocol.md",
    *(
        f"docs/reference/{name}.md"
        for name in ("status", "failuregroup", "judgement", "simulator", "public", "agent", "run", "clients")
    ),
]
# Names below fusebox.dev/ that are no labels, annotations or taints for users.
INTERNAL = {"life", "operator", "undo-cordons", "agents-address", "v"}

AGENT = "agent/src/main/java/dev/fusebox/agent/"
OPERATOR = "operator/src/main/java/dev/fusebox/operator/"
API_PAGE = "docs/reference/agent-api.md"
AGENT_PAGE = "docs/reference/agent.md"
VALUES = "helm/fusebox/values.yaml"

# A file, the mistake in it, and whether it is free of that mistake.
Finding = tuple[str, str, bool]


def read(*patterns: str) -> str:
    """The text of all files that match."""
    return "\n".join(
        file.read_text(encoding="utf-8")
        for pattern in patterns
        for file in sorted(ROOT.glob(pattern))
        if file.is_file()
    )


def found(pattern: str, text: str) -> set[str]:
    """The matches. None at all means that the code has moved, and would make a check pass in silence."""
    matches = set(re.findall(pattern, text, re.MULTILINE))
    if not matches:
        sys.exit(f"docs/check: nothing matches {pattern}; adapt the check to the code")
    return matches


def section(page: str, title: str) -> str:
    return read(page).partition(f"\n## {title}\n")[2].partition("\n## ")[0]


def documented(page: str, kind: str, offered: set[str], listed: set[str]) -> Iterator[Finding]:
    return ((page, f"{kind} is not documented: {name}", name in listed) for name in sorted(offered))


def same(page: str, kind: str, offered: set[str], listed: set[str]) -> Iterator[Finding]:
    yield from documented(page, kind, offered, listed)
    yield from ((page, f"no such {kind}: {name}", name in offered) for name in sorted(listed))


def tracked() -> list[str]:
    """The files of the repository, as names below its root; those of the folder where it is none."""
    listed = subprocess.run(
        ["git", "ls-files"], cwd=ROOT, check=False, capture_output=True, text=True
    ).stdout.splitlines()
    built = {".git", "target", "node_modules", "dist"}
    return listed or [
        str(file.relative_to(ROOT))
        for file in ROOT.rglob("*")
        if file.is_file() and not built.intersection(file.relative_to(ROOT).parts)
    ]


def anchors(text: str) -> set[str]:
    """The names that GitHub gives to headings."""
    names = set()
    for heading in re.findall(
        r"^#+ +(.*)$", re.sub(r"^```.*?^```", "", text, flags=re.MULTILINE | re.DOTALL), re.MULTILINE
    ):
        plain = re.sub(r"\[([^\]]*)\]\([^)]*\)", r"\1", heading).lower()
        names.add(re.sub(r"[^\w\- ]", "", plain).replace(" ", "-"))
    return names


def values(text: str) -> set[str]:
    """The dotted names of a YAML file that has one key a line."""
    path: list[str] = []
    names: set[str] = set()
    for line in text.splitlines():
        found = re.match(r"( *)([A-Za-z]+):", line)
        if found:
            depth = len(found[1]) // 2
            path[depth:] = [found[2]]
            names.add(".".join(path))
    return names


def names_exist(files: list[str], texts: dict[str, str]) -> Iterator[Finding]:
    classes = {pathlib.PurePath(name).stem for name in files if name.endswith((".java", ".go", ".py"))}
    metrics = agent_metrics() | operator_metrics()
    chart = values(read(VALUES))
    sections = {name.split(".")[0] for name in chart if "." in name}
    for page, text in texts.items():
        for target in LINK.findall(CODE.sub("", text)):
            if re.match(r"[a-z]+:", target):
                continue
            path, _, anchor = target.partition("#")
            file = (ROOT / page).parent / path if path else ROOT / page
            yield page, f"no such file: {target}", file.exists()
            if anchor and file.suffix == ".md" and file.exists():
                yield page, f"no such heading: {target}", anchor in anchors(file.read_text(encoding="utf-8"))
        for code in CODE.findall(text):
            for name in re.findall(r"(?<!@)\b([A-Z][A-Za-z]+(?:Test|IT))\b", code):
                yield page, f"no such test: {name}", name in classes
            if page in MAPS and re.fullmatch(r"(?:[A-Z][a-z]+)+", code):
                yield page, f"no such class: {code}", code in classes
            for program in re.findall(
                r"^(?:\./)?((?:testing|tools|helm|deploy|run|docs|client)/[\w./-]+|fusebox)(?= |$)", code
            ):
                yield page, f"no such file: {program}", (ROOT / program).exists()
            if re.fullmatch(r"fusebox_[a-z_]+", code):
                yield page, f"no such metric: {code}", code in metrics
            value = re.fullmatch(r"([a-zA-Z]+)((?:\.[a-zA-Z]+)+)(=.*)?", code)
            if value and value[1] in sections:
                # Below resources is what Kubernetes has there.
                yield (
                    page,
                    f"no such value of the chart: {code}",
                    (value[1] + value[2]).partition(".resources.")[0] in chart,
                )
        for settings in re.findall(r"--set ['\"]?([^\s`]+)", text):
            for name in re.findall(r"(?:^|,)([a-z][a-zA-Z.]*)[=\[]", settings):
                yield page, f"no such value of the chart: {name}", name in chart
    for name in files:
        if (ROOT / name).is_file() and name != "docs/check":
            for page in set(
                re.findall(
                    r"(?<![\w/])(?:\.\./)*(docs/[\w/-]+\.md)",
                    (ROOT / name).read_text(encoding="utf-8", errors="replace"),
                )
            ):
                yield name, f"no such page: {page}", (ROOT / page).exists()
    yield from ((page, "is gone, but released texts name it", page in texts) for page in RELEASED)


def http_api() -> Iterator[Finding]:
    code = read(AGENT + "local/*.java")
    routes = set()
    for branch in re.split(r"if \(request\.hasPath\(", read(AGENT + "local/LocalApi.java"))[1:]:
        path = "/".join(re.findall(r'"([^"]+)"', branch.partition(")")[0])).replace("*", "GROUP")
        method = re.findall(r'"(GET|POST)"|\bpost\(', branch)[0] or "POST"
        routes.add(f"{method} /{path}")
    table = section(API_PAGE, "Routes")
    yield from same(API_PAGE, "route", routes, found(r"`((?:GET|POST) /[^`]+)`", table))
    parameters = found(
        r'(?:fields\.get(?:OrDefault)?\(|\)\)\.getOrDefault\(|get\(\)\.getOrDefault\(|number\(\w+, )"(\w+)"', code
    )
    yield from documented(API_PAGE, "parameter", parameters, set(CODE.findall(table)))
    yield from documented(
        API_PAGE, "status", found(r"\.error\(\s*(\d{3})", code), found(r"\b\d{3}\b", section(API_PAGE, "Errors"))
    )
    yield from documented(
        API_PAGE, "header", found(r'\.header\("([\w-]+)"', code), set(CODE.findall(read(API_PAGE).lower()))
    )
    events = section(API_PAGE, "Events")
    event = r"[a-z]+-[a-z]+"
    yield from same(
        API_PAGE,
        "event",
        found(f'"({event})"', read(AGENT + "local/NoticeEventMapper.java")),
        found(f"`({event})`", events),
    )
    objects = section(API_PAGE, "Objects")
    fields = found(r'(?:write\w*Field\w*\(\s*|writeMembers\(json, )"(\w+)"', code)
    yield from same(
        API_PAGE,
        "field",
        fields,
        found(r"`([a-z]\w+)`", objects + "\n".join(re.findall(r"^\|.*", events, re.MULTILINE))),
    )
    # A pod that ends as planned gets no event, so that reason never appears.
    constants = found(r'(?:->|=) "([A-Z]\w+)";', read(AGENT + "local/GroupJson.java")) - {"PodEnding"}
    yield from same(API_PAGE, "value", constants, found(r"`([A-Z]\w+)`", objects + events))
    yield from same(
        API_PAGE,
        "file",
        found(r'replace\(group, "([\w.]+)"', read(AGENT + "notice/GroupStatusFiles.java")),
        found(r"^\| `([\w.]+)`", section(API_PAGE, "Files")),
    )
    for name, phrase in (
        ("MAX_SUBSCRIBERS", "{} event streams"),
        ("MAX_HELD", "{} lifelines"),
        ("MAX_WAITING", "{} waiting"),
        ("CAPACITY", "keeps {} events"),
        ("MAX_REASON_LENGTH", "at most {} characters"),
        ("MAX_MILLISECONDS", "at most {})"),
        ("DEFAULT_MILLISECONDS", "({},"),
    ):
        limit = phrase.format(found(rf"\b{name} = ([\d_]+);", code).pop().replace("_", ""))
        yield API_PAGE, f"does not say: {limit}", limit in read(API_PAGE)


def agent_metrics() -> set[str]:
    code = read(AGENT + "health/*.java")
    return found(r'"(fusebox_[a-z_]+)"', code) | {
        f"fusebox_{name}_total" for name in found(r'counter\(text, "(\w+)"', code)
    }


def operator_metrics() -> set[str]:
    return found(r'"(fusebox_[a-z_]+)"', read(OPERATOR + "**/*.java"))


def metrics_and_alerts(for_users: str) -> Iterator[Finding]:
    listed = set(CODE.findall(section(AGENT_PAGE, "Metrics")))
    yield from documented(AGENT_PAGE, "metric", agent_metrics(), listed)
    constant = r"^    ([A-Z_]+),?$"
    yield from documented(
        AGENT_PAGE,
        "outcome",
        {name.lower() for name in found(constant, read(AGENT + "restart/RestartOutcome.java"))},
        listed,
    )
    drops = found(constant, read(AGENT + "count/DropReason.java")) | found(
        r"DROPPED_([A-Z_]+)", read("core/src/main/**/MetricCounter.java")
    )
    page = "docs/develop/agent.md"
    yield from documented(
        page, "drop reason", {name.lower() for name in drops}, set(CODE.findall(section(page, "Drop reasons")))
    )
    yield from documented("docs/reference/status.md", "metric", operator_metrics(), set(CODE.findall(for_users)))
    page = "docs/operate/runbooks.md"
    yield from same(
        page,
        "alert",
        found(r"- alert: (\w+)", read("helm/fusebox/files/alerts.yaml")),
        found(r"^## (Fusebox\w+)", read(page)),
    )


def options_and_labels(for_users: str) -> Iterator[Finding]:
    option = r"`--([a-z-]+)"
    yield from same(
        AGENT_PAGE,
        "option",
        found(r'(?:withValue|flag)\(\s*"([\w-]+)"', read(AGENT + "CommandLineArguments.java")),
        found(option, section(AGENT_PAGE, "Options")),
    )
    page = "docs/reference/run.md"
    yield from documented(
        page,
        "option",
        found(r'flags\.\w+\((?:&[\w.]+, )?"([\w-]+)"', read("run/internal/options/options.go")),
        found(option, read(page)),
    )
    page = "docs/develop/README.md"
    yield from same(
        page,
        "option",
        found(r'names = "--([\w-]+)"', read(OPERATOR + "Main.java")),
        found(option, section(page, "The operator's options")),
    )
    page = "docs/reference/kubectl.md"
    commands = found(r"^  ([a-z]+)\)", read("deploy/kubectl-fusebox").rpartition("\ncase $command in")[2])
    yield from same(page, "command", commands, found(r"(?:`|^    (?:\$ )?)kubectl fusebox ([a-z]+)", for_users))
    label = r"(?<!secrets/)fusebox\.dev/([a-z-]+)"
    code = read(OPERATOR + "**/*.java", "helm/fusebox/templates/*", "deploy/kubectl-fusebox")
    yield from same(page, "label", found(label, code) - INTERNAL, found(label, read(page)))
    page = "docs/operate/network.md"
    yield from documented(
        page, "port", found(r"containerPort: (\d+)", read("helm/fusebox/templates/*")), found(r"\| (\d+)", read(page))
    )


def chart_values() -> Iterator[Finding]:
    """values.yaml is the chart's reference: each key has a comment above it, or above the block or run of keys that it belongs to."""
    commented = False
    for line in read(VALUES).splitlines():
        commented = line.lstrip().startswith("#") or (commented and bool(line))
        if re.match(r" *\w+: \S", line):
            yield VALUES, f"value is not documented: {line.strip()}", commented
    yield (
        VALUES,
        "does not say that agents restart their pods without nodeFacts",
        "RestartContainers" in read(VALUES).partition("\nnodeFacts:")[0].rpartition("\n\n")[2],
    )


def commands_work(texts: dict[str, str]) -> Iterator[Finding]:
    """Mistakes that printed commands have had."""
    version = found(r"^appVersion: (\S+)", read("helm/fusebox/Chart.yaml")).pop()
    for page, text in texts.items():
        for line in re.findall(r"^    .*", text, re.MULTILINE):
            if "fusebox-agent" in line and "--roster" in line:
                yield (
                    page,
                    "--roster needs --insecure or --tls",
                    bool(re.search("--insecure|--tls", line.partition("#")[0])),
                )
            if "-image.tar" in line:
                yield page, "*/target misses the sample's image", "*/target" not in line
            for tag in re.findall(r"fusebox/[\w${}]+:(\d[\d.]+)", line):
                yield page, f"the images' tag is {version}, not {tag}", tag == version
    for sample in sorted(ROOT.glob("deploy/samples/*.yaml")):
        text = sample.read_text(encoding="utf-8")
        pods = max(map(int, re.findall(r"(?:replicas|completions): (\d+)", text)), default=0)
        for line in re.findall(r"kubectl .* logs .* -f\b.*", text):
            yield (
                f"deploy/samples/{sample.name}",
                "kubectl follows five logs without --max-log-requests",
                pods <= 5 or "--max-log-requests" in line,
            )


def form(for_users: dict[str, str]) -> Iterator[Finding]:
    words = sum(len(text.split()) for text in for_users.values())
    yield "docs", f"{words} words for users; at most {MOST_WORDS}", words <= MOST_WORDS
    linked = {target.partition("#")[0] for target in LINK.findall(section("README.md", "Documentation"))}
    for page, text in for_users.items():
        if not page.endswith("README.md") and not text.startswith("# Moved\n"):
            yield page, "the README's table of pages lacks it", page in linked
        for row in re.findall(r"^\|.*", text, re.MULTILINE) if page not in GENERATED else []:
            for cell in row.split(" | "):
                yield (
                    page,
                    f"a cell holds more than a phrase: {cell[:40]}",
                    len(cell.strip("| ").split()) <= MOST_WORDS_IN_CELL,
                )


def main() -> int:
    files = tracked()
    texts = {name: read(name) for name in files if name.endswith(".md")}
    for_users = {name: text for name, text in texts.items() if re.match(r"README|SECURITY|docs/(?!develop/)", name)}
    user_text = "\n".join(for_users.values())
    findings = [
        *names_exist(files, texts),
        *http_api(),
        *metrics_and_alerts(user_text),
        *options_and_labels(user_text),
        *chart_values(),
        *commands_work(texts),
        *form(for_users),
    ]
    mistakes = [f"{page}: {what}" for page, what, good in findings if not good]
    for mistake in mistakes:
        print(mistake, file=sys.stderr)
    print(f"{len(findings) - len(mistakes)} passed, {len(mistakes)} failed")
    return 1 if mistakes else 0


if __name__ == "__main__":
    sys.exit(main())
