"""The last release, which is the only one that the tests build, and the programs that follow its manual."""

from pathlib import Path

_HERE = Path(__file__).resolve().parent
RELEASE, COMMIT = (_HERE / "releases.tsv").read_text(encoding="utf-8").split()[-2:]
PROGRAMS = _HERE / "programs" / RELEASE
