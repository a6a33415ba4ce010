"""The pages that a test follows show their files as they are, and their commands print what they show."""

import os

import pytest
from page_blocks import PAGES, QUICKSTART, RECIPE, ROOT, blocks
from varying_output import masked, matches
from walkthrough import Walkthrough, WrongPageError


@pytest.mark.parametrize("page", [*PAGES, QUICKSTART, RECIPE], ids=lambda page: page.stem)
def test_page_shows_whole_documents_of_its_files(page):
    for block in blocks(page.read_text(encoding="utf-8")):
        assert block.marker in ("", "file", "excerpt", "set-up", "clean-up", "not run", "only", "picture")
        if block.marker == "file":
            before, shown, after = (ROOT / block.argument).read_text(encoding="utf-8").partition(block.text)
            assert shown, f"{block.argument} differs from its copy in the page"
            assert not before or before.splitlines()[-1].startswith(("#", "---"))
            assert not after or after.startswith("---")


@pytest.mark.parametrize("page", [*PAGES, QUICKSTART, RECIPE], ids=lambda page: page.stem)
def test_lines_of_an_excerpt_stand_in_its_file_in_the_same_order(page):
    for block in blocks(page.read_text(encoding="utf-8")):
        if block.marker == "excerpt":
            remaining = iter((ROOT / block.argument).read_text(encoding="utf-8").splitlines())
            assert [line for line in block.text.splitlines() if line not in remaining] == []


def test_recipe_has_at_most_1500_words_with_its_manifest_and_outputs():
    assert len(RECIPE.read_text(encoding="utf-8").split()) <= 1500


@pytest.mark.parametrize(
    ("one", "other", "equal"),
    [
        ("train-1-x7k4q   2/2   9s", "train-1-bb2zp 2/2 2m3s", True),
        ("starts at step 40", "starts at step 120", True),
        ("starts at step 40", "starts at step 0", False),
        ("train-1-x7k4q failed first", "train-2-x7k4q failed first", False),
        ("epoch 2", "epoch 3", False),
    ],
)
def test_masks_hide_only_what_varies(one, other, equal):
    assert (masked(one) == masked(other)) == equal


@pytest.mark.parametrize("block", ["console\n$ echo one\ntwo", "console\n$ echo one", "sh\nfalse"])
def test_other_output_or_a_failed_command_fails_the_page_and_cleans_up(block, tmp_path):
    page = tmp_path / "page.md"
    page.write_text(f"```{block}\n```\n\n<!-- clean-up -->\n\n```sh\ntouch {tmp_path}/clean\n```\n", encoding="utf-8")
    with pytest.raises(WrongPageError):
        Walkthrough(os.environ).follow(page)
    assert (tmp_path / "clean").exists()


@pytest.mark.parametrize(
    ("shown", "equal"),
    [("a\n...\nc\n", True), ("a\n...\n", True), ("a\nc\n", False), ("b\n...\n", False), ("...\nb\n", False)],
)
def test_page_may_leave_out_output_only_where_it_has_three_dots(shown: str, equal: bool) -> None:
    assert matches("a\nb\nc\n", shown) == equal
