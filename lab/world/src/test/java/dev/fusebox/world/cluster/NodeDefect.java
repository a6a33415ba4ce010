package dev.fusebox.world.cluster;

/** What a broken node does to the {@link Program} and its pods, while its kubelet stays ready. */
public enum NodeDefect {
    /** The rank raises a CUDA error. */
    GPU_RAISES,

    /** NCCL's watchdog aborts the rank. */
    GPU_ABORTS,

    /** The rank stands still in a kernel, and the others wait for it. */
    GPU_HANGS,

    /** The rank raises, and the kubelet admits no new pod. */
    GPU_LOST,

    /** The rank and its neighbour in the ring both say that the other has gone. */
    DEAD_LINK
}
