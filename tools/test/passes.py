"""Keeps the passes of a release suite in its folder of reports, for one state of the code that it runs.

pytest (kept_passes.py) and JUnit (junit/KeptPasses.java) add a line to the file of passes as soon as a test has passed,
so a killed run loses only the running test. They leave out the tests that the file names at their start. The other
tiers have no such file, and so leave out nothing.
"""

from pathlib import Path
from xml.etree import ElementTree

TESTS = "passes"
# The fingerprint of the product's code on which those tests have passed.
_TESTS_PASSED_ON = "passes-on"
# The same, after the suite has passed as a whole.
_SUITE_PASSED_ON = "passed-on"


def begin(folder: Path, product: str) -> None:
    (folder / TESTS).touch()
    (folder / _TESTS_PASSED_ON).write_text(product)


def can_resume(folder: Path, product: str) -> bool:
    """A suite that has passed as a whole runs again only on request, and then with all its tests."""
    return _holds(folder / _TESTS_PASSED_ON, product) and not suite_has_passed(folder, product)


def resume(folder: Path) -> int:
    """Replaces the earlier reports with one of the kept passes, and returns their number. The earlier logs stay."""
    if (log := folder / "log").exists():
        log.rename(folder / f"log.{len(list(folder.glob('log.*'))) + 1}")
    for report in list(folder.rglob("*.xml")):
        report.unlink()
    kept = ElementTree.Element("testsuite", name="kept passes")
    for test in (folder / TESTS).read_text(encoding="utf-8").splitlines():
        ElementTree.SubElement(kept, "testcase", name=test)
    ElementTree.ElementTree(kept).write(folder / "kept.xml")
    return len(kept)


def forget(folder: Path) -> None:
    (folder / _TESTS_PASSED_ON).unlink(missing_ok=True)


def keep_suite(folder: Path, product: str) -> None:
    (folder / _SUITE_PASSED_ON).write_text(product)


def suite_has_passed(folder: Path, product: str) -> bool:
    return _holds(folder / _SUITE_PASSED_ON, product)


def _holds(file: Path, product: str) -> bool:
    return file.exists() and file.read_text() == product
