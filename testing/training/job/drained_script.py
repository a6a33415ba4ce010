"""Acts like Megatron-LM: after a SIGTERM at any rank, all ranks save their shards together, and exit with 0."""

import os
import signal

import drained
import torch
import torch.distributed as dist


def main() -> None:
    rank = int(os.environ["RANK"])
    log = drained.open_log(rank)
    signals = []
    signal.signal(signal.SIGTERM, lambda number, _: signals.append(number))
    drained.log_signals(log)
    dist.init_process_group("gloo")
    shard = log.folder / f"shard-{rank}.pt"
    step = torch.load(shard) if shard.exists() else 0
    log.write("loaded", step)
    while not drained.end_step(log, step := step + 1):
        if drained.at_any_rank(bool(signals)):
            drained.slow_down_save(log, step)
            dist.barrier()
            torch.save(step, shard)
            break
    dist.destroy_process_group()


if __name__ == "__main__":
    main()
