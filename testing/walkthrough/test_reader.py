"""A reader follows the tutorial and the workload pages on a cluster."""

import os

import pytest
from page_blocks import PAGES, TUTORIAL
from walkthrough import Walkthrough


@pytest.mark.long
@pytest.mark.timeout(3600)
def test_reader_installs_fusebox_by_the_tutorial_and_follows_every_page(cluster, empty_cluster, built_plugin):
    Walkthrough(os.environ, set_up=True).follow(TUTORIAL)
    for page in PAGES[1:]:
        Walkthrough(cluster.environment).follow(page)
