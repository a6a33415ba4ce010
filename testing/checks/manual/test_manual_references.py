"""Everything that a page names exists: links and their headings, tests, paths, metrics and chart values."""

import re
from pathlib import PurePath

import pytest
import yaml
from repository_text import (
    CODE,
    FENCED_BLOCK,
    FILES,
    LINK,
    PAGES,
    ROOT,
    VALUES,
    agent_metrics,
    code_spans,
    find_all,
    operator_metrics,
    read,
)

CLASSES = {PurePath(name).stem for name in FILES if name.endswith((".java", ".go", ".py"))}


def on_all_pages(find_mistakes):
    return [f"{page}: {mistake}" for page in PAGES for mistake in find_mistakes(page)]


def anchors(text):
    """The names that GitHub gives to headings."""
    headings = re.findall(r"^#+ +(.*)$", FENCED_BLOCK.sub("", text), re.MULTILINE)
    titles = (re.sub(r"\[([^\]]*)\]\([^)]*\)", r"\1", heading).lower() for heading in headings)
    return {re.sub(r"[^\w\- ]", "", title).replace(" ", "-") for title in titles}


def dotted_names(values, prefix=""):
    for key, value in values.items():
        yield prefix + key
        if isinstance(value, dict):
            yield from dotted_names(value, f"{prefix}{key}.")


def test_every_link_leads_to_an_existing_file_and_heading():
    def broken_links(page):
        for target in LINK.findall(CODE.sub("", FENCED_BLOCK.sub("", read(page)))):
            if re.match(r"[a-z]+:", target):
                continue
            path, _, anchor = target.partition("#")
            file = (ROOT / page).parent / path if path else ROOT / page
            if not file.exists():
                yield f"no such file: {target}"
            elif anchor and file.suffix == ".md" and anchor not in anchors(file.read_text(encoding="utf-8")):
                yield f"no such heading: {target}"

    mistakes = on_all_pages(broken_links)
    assert not mistakes, "\n".join(mistakes)


def test_every_link_that_the_last_release_shows_still_finds_its_page_and_heading():
    links = find_all(r"^([^#\n]+)#?(.*)$", read("testing/checks/manual/released-links.txt"))
    assert {page for page, _ in links} - set(PAGES) == set()
    assert {(page, anchor) for page, anchor in links if anchor and anchor not in anchors(read(page))} == set()


def test_every_test_class_that_a_page_names_exists():
    def unknown_tests(page):
        spans = "\n".join(code_spans(read(page)))
        return set(re.findall(r"(?<!@)\b([A-Z][A-Za-z]+(?:Test|IT))\b", spans)) - CLASSES

    mistakes = on_all_pages(unknown_tests)
    assert not mistakes, "\n".join(mistakes)


def test_every_test_that_the_page_on_faults_of_fusebox_names_exists() -> None:
    spans = "\n".join(code_spans(read("docs/develop/own-faults.md")))
    missing = []
    for java_class, test in find_all(r"^(?:(\w+)#|(?=test_|Test[A-Z]))(\w+)$", spans):
        sources = [name for name in FILES if re.search(rf"/({java_class}\.java|test_\w+\.py|\w+_test\.go)$", name)]
        if not re.search(rf"\b(void|def|func) {test}\(", read(*sources)):
            missing.append(test)
    assert missing == []


@pytest.mark.parametrize("page", ["ARCHITECTURE.md", "CONTRIBUTING.md"])
def test_every_capitalised_name_on_a_map_of_the_code_is_a_class(page):
    names = {span for span in code_spans(read(page)) if re.fullmatch(r"(?:[A-Z][a-z]+)+", span)}
    assert names - CLASSES == set()


def test_every_path_that_a_page_names_exists():
    def missing_paths(page):
        spans = "\n".join(code_spans(read(page)))
        path = r"^(?:\./)?((?:testing|tools|helm|deploy|run|docs|client)/[\w./-]+|fusebox)(?= |$)"
        # A build writes the folders named target, so a fresh clone has none.
        sources = (name.partition("/target/")[0] for name in re.findall(path, spans, re.MULTILINE))
        return [name for name in sources if not (ROOT / name).exists()]

    mistakes = on_all_pages(missing_paths)
    assert not mistakes, "\n".join(mistakes)


def test_every_metric_that_a_page_names_exists():
    metrics = agent_metrics() | operator_metrics()

    def unknown_metrics(page):
        return {span for span in code_spans(read(page)) if re.fullmatch(r"fusebox_[a-z_]+", span)} - metrics

    mistakes = on_all_pages(unknown_metrics)
    assert not mistakes, "\n".join(mistakes)


def test_every_chart_value_that_a_page_names_exists():
    values = set(dotted_names(yaml.safe_load(read(VALUES))))
    sections = {name.split(".")[0] for name in values if "." in name}

    def named_values(page):
        text = read(page)
        for span in code_spans(text):
            value = re.fullmatch(r"(([a-zA-Z]+)(?:\.[a-zA-Z]+)+)(=.*)?", span)
            if value and value[2] in sections:
                # Kubernetes defines the keys below resources.
                yield value[1].partition(".resources.")[0]
        for settings in re.findall(r"--set(?:-string)? ['\"]?([^\s`]+)", text):
            yield from re.findall(r"(?:^|,)([a-z][a-zA-Z.]*)[=\[]", settings)

    mistakes = on_all_pages(lambda page: set(named_values(page)) - values)
    assert not mistakes, "\n".join(mistakes)


def test_every_page_that_any_file_names_exists():
    mistakes = [
        f"{name}: {page}"
        for name in FILES
        for page in set(re.findall(r"(?<![\w/])(?:\.\./)*(docs/[\w/-]+\.md)", read(name)))
        if not (ROOT / page).exists()
    ]
    assert not mistakes, "\n".join(mistakes)
