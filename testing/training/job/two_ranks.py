"""two_ranks.py MODULE CASE: imports the module once, and calls its main(CASE) in each of this member's two ranks."""

import gc
import importlib
import os
import sys

program = importlib.import_module(sys.argv[1])
gc.freeze()
for local in range(2):
    if not os.fork():
        rank = 2 * int(os.environ["FUSEBOX_RANK"]) + local
        os.environ |= {"RANK": str(rank), "LOCAL_RANK": str(local), "WORLD_SIZE": "4", "LOCAL_WORLD_SIZE": "2"}
        program.main(sys.argv[2])
        sys.exit()
sys.exit(bool(os.wait()[1] or os.wait()[1]))
