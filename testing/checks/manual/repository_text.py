"""Reads pages and sources of the repository, for the tests that compare them."""

import re
import subprocess
import textwrap
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
LINK = re.compile(r"\[[^\]]*\]\(([^)\s]+)\)")
CODE = re.compile(r"`([^`\n]+)`")
FENCED_BLOCK = re.compile(r"^ *```(\w*)\n(.*?)^ *```", re.MULTILINE | re.DOTALL)

AGENT = "agent/src/main/java/dev/fusebox/agent/"
OPERATOR = "operator/src/main/java/dev/fusebox/operator/"
VALUES = "helm/fusebox/values.yaml"


def tracked_files():
    """The files that git tracks. Outside a clone, all files but the built ones."""
    listed = subprocess.run(["git", "ls-files"], cwd=ROOT, capture_output=True, text=True, timeout=120)
    names = listed.stdout.splitlines()
    if not names:
        built = {".git", "target", "node_modules"}
        paths = (path.relative_to(ROOT) for path in ROOT.rglob("*"))
        names = sorted(str(path) for path in paths if built.isdisjoint(path.parts))
    return [name for name in names if (ROOT / name).is_file()]


FILES = tracked_files()
PAGES = [name for name in FILES if name.endswith(".md")]
USER_PAGES = [name for name in PAGES if re.match(r"README|SECURITY|docs/(?!develop/)", name)]


def read(*patterns):
    """The text of all files that match. Each pattern must match a file."""
    files = []
    for pattern in patterns:
        matches = sorted(file for file in ROOT.glob(pattern) if file.is_file())
        assert matches, f"no file matches {pattern}"
        files += matches
    return "\n".join(file.read_text(encoding="utf-8", errors="replace") for file in files)


def find_all(pattern, text):
    """The set of matches. It must not be empty, or a comparison with moved code would always pass."""
    matches = set(re.findall(pattern, text, re.MULTILINE))
    assert matches, f"nothing matches {pattern}; adapt the test to the code or the page"
    return matches


def section(page, title):
    text = read(page).partition(f"\n## {title}\n")[2].partition("\n## ")[0]
    assert text, f"{page} has no section {title}"
    return text


def code_spans(text):
    return set(CODE.findall(text))


def code_lines(text):
    """The lines of fenced and of indented code blocks."""
    fenced = [line for _, block in FENCED_BLOCK.findall(text) for line in textwrap.dedent(block).splitlines()]
    return fenced + re.findall(r"^    (.*)", FENCED_BLOCK.sub("", text), re.MULTILINE)


def table_rows(text):
    """The cells of each row of each table."""
    rows = re.findall(r"^\|(.*)\|\s*$", text, re.MULTILINE)
    return [[cell.strip() for cell in re.split(r"(?<!\\)\|", row)] for row in rows]


def agent_metrics():
    code = read(AGENT + "health/*.java")
    counters = {f"fusebox_{name}_total" for name in find_all(r'counter\(text, "(\w+)"', code)}
    return find_all(r'"(fusebox_[a-z_]+)"', code) | counters


def operator_metrics():
    return find_all(r'"(fusebox_[a-z_]+)"', read(OPERATOR + "**/*.java"))
