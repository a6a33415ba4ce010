"""Runs what the command torchft_lighthouse runs, without importing PyTorch."""

import importlib.util
import sys

package = importlib.util.find_spec("torchft")
assert package and package.submodule_search_locations
sys.path.extend(package.submodule_search_locations)
importlib.import_module("_torchft").lighthouse_main()
