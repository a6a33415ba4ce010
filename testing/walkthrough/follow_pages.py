"""Runs the commands of the tutorial or of workload pages on the embedded cluster, and compares their output."""

import argparse
import os
import signal
import sys
import time
from pathlib import Path

from page_blocks import PAGES
from tutorial_pictures import TutorialPictures
from walkthrough import Walkthrough, WrongPageError


def main() -> int:
    parser = argparse.ArgumentParser(prog="testing/walkthrough/run", description=__doc__)
    parser.add_argument("pages", nargs="*", type=Path, default=PAGES, metavar="PAGE.md", help="default: all")
    parser.add_argument("--record", action="store_true", help="write the output into the pages")
    parser.add_argument("--pictures", action="store_true", help="take the tutorial's pictures again")
    options = parser.parse_args()
    for page in options.pages:
        if not page.is_file():
            parser.exit(2, f"{parser.prog}: {page} is not a file; give a page such as docs/start/tutorial.md\n")
    # The path of this program's modules is not for the pages' Python.
    os.environ.pop("PYTHONPATH", None)
    reader = Walkthrough(
        os.environ, record=options.record, picture=TutorialPictures().take if options.pictures else None
    )
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the page cleans up
    failed = False
    for page in options.pages:
        began = time.monotonic()
        try:
            reader.follow(page)
            print(f"{page}: {'recorded' if options.record else 'passed'} in {time.monotonic() - began:.0f} s")
        except WrongPageError as wrong:
            print(f"{page}: FAILED\n{wrong}")
            failed = True
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
