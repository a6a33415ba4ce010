"""The manual builds as a site, on which the same links work as in the repository."""

import json
import re
import subprocess

import pytest
from repository_text import ROOT, read


def build(*options):
    return subprocess.run([ROOT / "tools/site/build", *options], capture_output=True, text=True, timeout=900)


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("site")
    done = build("--site-dir", folder)
    assert done.returncode == 0, done.stderr
    return folder


def test_link_that_leaves_the_manual_leads_to_a_page_with_the_file(site):
    assert 'href="../../repository/helm/fusebox/values.yaml/"' in (site / "start/install/index.html").read_text()
    assert "leaderElection" in (site / "repository/helm/fusebox/values.yaml/index.html").read_text()


def test_search_covers_the_guides_but_not_the_samples(site):
    locations = {entry["location"] for entry in json.loads((site / "search/search_index.json").read_text())["docs"]}
    assert "guides/hangs/#report-steps" in locations
    assert "repository/deploy/samples/run.yaml/" not in locations


def test_no_list_table_or_fence_is_rendered_as_plain_text(site):
    """GitHub needs no blank line before these, but MkDocs does."""
    mistakes = [
        f"{page.relative_to(site)}: {paragraph[:80]}"
        for page in site.rglob("*.html")
        for paragraph in re.findall(r"<p>(.*?)</p>", page.read_text(), re.DOTALL)
        if re.search(r"^ *(- |1\. |\|-|```)", paragraph, re.MULTILINE)
    ]
    assert not mistakes, "\n".join(mistakes)


@pytest.mark.parametrize("link", ["#missing", "../missing.yaml", "../OUTSIDE.md#missing"])
def test_build_fails_and_names_the_link_when_its_file_or_heading_is_missing(tmp_path, link):
    settings = read("mkdocs.yml").partition("\ntheme:")[0].replace("- tools/", f"- {ROOT}/tools/")
    (tmp_path / "mkdocs.yml").write_text(settings)
    (tmp_path / "OUTSIDE.md").write_text("# Outside\n")
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/README.md").write_text(f"[good](../OUTSIDE.md#outside), [bad]({link})\n")
    done = build("--config-file", tmp_path / "mkdocs.yml")
    assert done.returncode != 0
    (warning,) = re.findall(r"^WARNING.*", done.stderr, re.MULTILINE)
    assert link.removeprefix("../") in warning
