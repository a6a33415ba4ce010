"""A reader follows the tutorial and the workload pages on a cluster."""

import os
import shutil

import pytest
from page_blocks import PAGES, TUTORIAL
from walkthrough import Walkthrough


@pytest.mark.long
@pytest.mark.timeout(3600)
def test_reader_installs_fusebox_by_the_tutorial_and_follows_every_page(cluster, empty_cluster, root, tmp_path):
    # The tutorial builds the images, which would take the agent away from the suites that run beside this one.
    copy = shutil.copytree(root, tmp_path / "fusebox", symlinks=True, ignore=shutil.ignore_patterns("target", ".git"))
    Walkthrough(os.environ, set_up=True, checkout=copy).follow(TUTORIAL)
    for page in PAGES[1:]:
        Walkthrough(cluster.environment).follow(page)
