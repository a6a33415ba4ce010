"""PyTorch's command torchrun, with lines in the job's log. Its life counts, because it holds the rendezvous port."""

from events import Log

if __name__ == "__main__":
    Log("torchrun")
    from torch.distributed.run import main

    main()
