"""Runs the unit tests of the page's pure modules in Node.js."""

import subprocess

import pytest
from fake_stream import PAGE


@pytest.mark.parametrize("name", sorted(path.name for path in PAGE.glob("test/*.test.js")))
def test_unit_tests_of_the_model_pass(name):
    done = subprocess.run(["node", PAGE / "test" / name], capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr
