"""A reader follows the tutorial and the workload pages on a cluster."""

import os
import shutil

import pytest
from page_blocks import PAGES, TUTORIAL
from walkthrough import Walkthrough


@pytest.mark.long
@pytest.mark.timeout(3600)
@pytest.mark.parametrize("pages", [PAGES[1::2], PAGES[2::2]], ids=["one-half", "other-half"])
@pytest.mark.rotating
def test_reader_installs_fusebox_by_the_tutorial_and_follows_the_pages(cluster, empty_cluster, root, tmp_path, pages):
    # The tutorial builds the images, which would take the agent away from the suites that run beside this one.
    copy = shutil.copytree(root, tmp_path / "fusebox", symlinks=True, ignore=shutil.ignore_patterns("target", ".git"))
    Walkthrough(os.environ, set_up=True, checkout=copy).follow(TUTORIAL)
    for page in pages:
        Walkthrough(cluster.environment).follow(page)
