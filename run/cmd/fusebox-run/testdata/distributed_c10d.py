"""A stand-in for the parts of PyTorch that the probe reads. It is written from PyTorch's source."""

import os
import sys
import time
from types import SimpleNamespace

sys.modules["torch._C._distributed_c10d"] = SimpleNamespace(_dump_fr_trace_json=lambda *_: os.getenv("DUMP", "{}"))
_world = SimpleNamespace(default_pg=None, pg_names={}, pg_backend_config={})


class Group:
    def _get_sequence_number_for_group(self):
        return int(os.getenv("COLLECTIVES", "0"))


def _update_default_pg(group):
    _world.default_pg = group


def init_process_group(rendezvous=lambda: None):
    rendezvous()
    group = Group()
    _world.pg_names[group], _world.pg_backend_config[group] = "0", "cpu:gloo"
    _update_default_pg(group)


def destroy_process_group():
    _update_default_pg(None)
    _world.pg_names.clear()
    _world.pg_backend_config.clear()


def is_initialized():
    return _world.default_pg is not None


def get_rank():
    return 1


def get_world_size():
    return int(os.getenv("SIZE", "3"))


def recv():
    time.sleep(1000)
