"""The pages can be found, describe today's product, and fence their code."""

import posixpath
import re
from itertools import pairwise

import pytest
from markdown_it import MarkdownIt
from repository_text import LINK, PAGES, USER_PAGES, find_all, read, table_rows

MANUAL = [page for page in PAGES if re.match(r"README|CHANGELOG|SECURITY|docs/", page)]
# Hexadecimal, with a digit and a letter, and not part of a longer name such as that of a pod, or a UID.
COMMIT_HASH = re.compile(r"(?<![\w-])(?=[a-f]*\d)(?=\d*[a-f])[0-9a-f]{7,40}(?![\w-])")


def test_home_page_of_the_manual_links_to_every_page_for_users():
    linked = {posixpath.normpath("docs/" + target.partition("#")[0]) for target in LINK.findall(read("docs/README.md"))}
    assert set(USER_PAGES) - linked == {"README.md", "docs/README.md"}


def test_all_code_is_fenced_and_names_its_language():
    mistakes = [
        f"{page}:{token.map[0] + 1}"
        for page in PAGES
        for token in MarkdownIt().parse(read(page))
        if token.type in ("code_block", "fence") and not token.info
    ]
    assert not mistakes, "\n".join(mistakes)


def test_no_page_names_a_commit_hash():
    mistakes = [f"{page}: {commit}" for page in MANUAL for commit in sorted(set(COMMIT_HASH.findall(read(page))))]
    assert not mistakes, "\n".join(mistakes)


def test_earlier_releases_are_named_only_where_a_reader_upgrades_or_compares(version: str) -> None:
    earlier = find_all(r"^## (\d\S+)$", read("CHANGELOG.md")) - {version}
    allowed = r"docs/(operate/upgrade|start/comparison|reference/(public|failuregroup))\.md"
    mistakes = [
        f"{page}: {release}"
        for page in USER_PAGES
        for release in earlier & set(re.findall(r"(?<![\d.])\d+\.\d+\.\d+(?!\.?\d)", read(page)))
        if not re.fullmatch(allowed, page)
    ]
    assert not mistakes, "\n".join(mistakes)


def test_readme_has_the_hours_of_the_simulated_year_from_the_page_on_performance() -> None:
    (line,) = find_all(r"^.*#a-year-of-faults\)(.*)", read("README.md"))
    year = read("docs/concepts/performance.md").partition("\n### A year of faults\n")[2]
    hours = next(row[1:] for row in table_rows(year) if row[0] == "hours lost")
    assert re.findall(r"\d+\.\d+", line) == hours


@pytest.mark.parametrize("entrance", ["README.md", "docs/README.md", "helm/fusebox/templates/NOTES.txt"])
@pytest.mark.parametrize("page", ["workloads/service.md", "guides/unattended.md", "workloads/leaderworkerset.md"])
def test_each_entrance_leads_to_the_page_of_each_type(entrance: str, page: str) -> None:
    assert page in read(entrance)


def test_no_table_has_a_column_named_met_or_bound():
    mistakes = [
        f"{page}: {' | '.join(header)}"
        for page in MANUAL
        for header, below in pairwise(table_rows(read(page)))
        if re.fullmatch(r":?-+:?", below[0]) and re.search(r"\b(met|bounds?)\b", " ".join(header), re.IGNORECASE)
    ]
    assert not mistakes, "\n".join(mistakes)
