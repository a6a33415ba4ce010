"""polling_ranks.py HOST PORT RANKS: polls a store like that many ranks, each on a connection of its own."""

import sys

import like_gpus
import torch.distributed as dist

host, port, ranks = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
stores = [dist.TCPStore(host, port, wait_for_workers=False) for _ in range(ranks)]
print("the polls begin", flush=True)
like_gpus.poll(stores)
print("the store is gone", flush=True)
