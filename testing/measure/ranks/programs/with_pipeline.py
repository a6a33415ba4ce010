"""PyTorch's pipeline schedule 1F1B, with one stage in each rank."""

import steps
import torch
import torch.distributed as dist
from torch.distributed.pipelining import PipelineStage, Schedule1F1B


def main() -> None:
    dist.init_process_group("gloo")
    rank, stages = dist.get_rank(), dist.get_world_size()
    steps.seed()
    model = steps.network()
    steps.slow_down(model[1], share=1 / (steps.BATCH + stages - 1))
    # With these examples of a microbatch, the stages need not exchange their shapes.
    given, result = (torch.zeros(1, steps.WIDTH, requires_grad=needed) for needed in (rank > 0, True))
    stage = PipelineStage(model, rank, stages, torch.device("cpu"), input_args=given, output_args=result)
    if torch.__version__.startswith("2.9."):
        # In that release, the stages greet each other with tensors of unequal size, at which gloo aborts.
        stage._get_init_p2p_neighbors_ops = list
    schedule = Schedule1F1B(stage, steps.BATCH, loss_fn=torch.nn.functional.mse_loss)
    optimizer, run = torch.optim.SGD(model.parameters(), lr=0.01), steps.Steps()
    for _, batch in zip(range(steps.wanted()), steps.loader()):
        optimizer.zero_grad()
        schedule.step(*([batch] if stage.is_first else []), target=batch if stage.is_last else None)
        optimizer.step()
        run.end_step()
    run.end_run(model.parameters())


if __name__ == "__main__":
    main()
