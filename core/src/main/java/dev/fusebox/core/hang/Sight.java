package dev.fusebox.core.hang;

/** What the probes of one member can read. */
public enum Sight {
    /** They do not say, or some backend has no flight recorder. */
    UNKNOWN,
    /** Each reads all operations of its rank. */
    OPERATIONS,
    /** A rank has captured a CUDA graph, which hides its operations. */
    CUDA_GRAPH
}
