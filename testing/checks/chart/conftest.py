"""Fixtures that render the chart with the real helm."""

import functools
import subprocess

import pytest
from rendered_chart import RenderedChart


@pytest.fixture(scope="session")
def helm_template(helm, root):
    @functools.cache
    def run(*options):
        # The options can name another version. Without this one, the result would depend on the version of helm.
        release = ["fusebox", root / "helm/fusebox", "--namespace=fusebox-system", "--kube-version=1.36.0"]
        return subprocess.run([helm, "template", *release, *options], capture_output=True, text=True, timeout=300)

    return run


@pytest.fixture(scope="session")
def render(helm_template):
    """Renders the chart with these options of helm template."""

    def run(*options):
        done = helm_template(*options)
        assert done.returncode == 0, done.stderr
        return RenderedChart(done.stdout)

    return run


@pytest.fixture(scope="session")
def refusal(helm_template):
    """The message with which helm template must refuse these options."""

    def run(*options):
        done = helm_template(*options)
        assert done.returncode != 0, "helm accepted the values"
        return done.stderr

    return run
