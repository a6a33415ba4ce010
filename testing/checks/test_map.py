"""Each test is in one suite, each suite is in one tier, and testing/README.md says so."""

import re
from pathlib import PurePath

import pytest
import suites
import tiers
from release_support import run

TIERS = {"quick": tiers.QUICK, "rest": tiers.REST, "release": tiers.RELEASE}
LONG_TAG = re.compile(r'pytest\.mark\.long|bounds_time|@Tag\("long"\)')


def suites_of(file, long):
    """The suites that name the file's folder or module, and run its kind of class."""
    folder = file.partition("/src/test/")[0] if file.endswith(".java") else str(PurePath(file).parent)
    return [
        suite.name
        for suite in suites.BY_NAME.values()
        if suite.name.startswith("long-") == long
        and folder in suite.folders
        and file.endswith("IT.java") == ("'.*IT'" in suite.command)
    ]


@pytest.fixture(scope="module")
def files(root):
    return run("git", "ls-files", "*/test_*.py", "*IT.java", "*Test.java", cwd=root).stdout.split()


def test_each_suite_is_in_exactly_one_tier():
    assert sorted(tiers.names(tiers.QUICK + tiers.REST + tiers.RELEASE)) == sorted(suites.BY_NAME)


def test_each_file_is_in_exactly_one_suite_for_its_short_tests(files):
    assert [file for file in files if len(suites_of(file, long=False)) != 1] == []


def test_each_file_with_a_long_test_is_in_exactly_one_suite_of_the_release(root, files):
    tagged = [file for file in files if not __file__.endswith(file) and LONG_TAG.search((root / file).read_text())]
    assert [file for file in tagged if len(suites_of(file, long=True)) != 1] == []


@pytest.mark.parametrize("tier", TIERS)
def test_map_lists_the_suites_of_each_tier(root, tier):
    section = (root / "testing/README.md").read_text().partition(f"\n### `--{tier}`")[2].partition("\n#")[0]
    assert sorted(re.findall(r"(?m)^\| `([\w-]+)`", section)) == sorted(tiers.names(TIERS[tier]))
