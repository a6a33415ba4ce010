"""A reader gets from an installed chart to a protected JobSet with one short page."""

import json

import pytest
from driver import Cluster
from driver.cluster import ONE_OPERATOR, SYSTEM
from page_blocks import RECIPE
from walkthrough import Walkthrough


@pytest.mark.usefixtures("empty_cluster", "injection")
def test_recipe_prints_what_it_shows_and_keeps_the_grant_of_another_team(cluster: Cluster) -> None:
    cluster.add_controllers("jobset")
    cluster.control("pytorch")
    other_team = cluster.create_namespace("team")
    cluster.install(ONE_OPERATOR, f"--set=unattended.namespaces={{{other_team}}}")

    Walkthrough(cluster.environment).follow(RECIPE)

    values = json.loads(cluster.output("helm", "get", "values", "fusebox", SYSTEM, "--output=json"))
    assert values["unattended"]["namespaces"] == ["ml", other_team]
