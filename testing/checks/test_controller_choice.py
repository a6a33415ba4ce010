"""The value of --controllers, and the ports of the controllers."""

import argparse

import pytest
from embedded.controllers import catalogue, configuration


def test_controller_starts_after_the_one_that_it_needs():
    assert [each.name for each in catalogue.parse("kueue,lws,kueue")] == ["jobset", "lws", "kueue"]


@pytest.mark.parametrize("value", ["", "slurm", "jobset,"])
def test_unknown_controller_is_refused_with_the_known_names(value):
    with pytest.raises(argparse.ArgumentTypeError, match="jobset,lws,trainjob,pytorchjob,kueue,volcano"):
        catalogue.parse(value)


def test_controllers_open_only_their_webhooks_and_those_on_loopback():
    for settings in (configuration.settings(each, "certificates") for each in catalogue.parse("all") if each.webhook):
        assert settings["webhook"]["host"] == "127.0.0.1"
        assert settings["metrics"]["bindAddress"] == settings["health"]["healthProbeBindAddress"] == "0"


@pytest.mark.parametrize("name", catalogue.CONTROLLERS)
def test_only_volcano_has_no_configuration_file(name: str) -> None:
    assert (configuration.settings(catalogue.CONTROLLERS[name], "certificates") is None) == (name == "volcano")
