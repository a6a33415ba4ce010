package dev.fusebox.operator.facts;

/** What a workload's own object says about its run. */
public enum WorkloadState {
    /** The object was not read, or its kind does not say why pods end. */
    UNKNOWN,
    RUNNING,
    /** It runs on, but a pod has failed for good and gets no replacement. */
    SHRUNK,
    SUSPENDED,
    /** It has completed, or is deleted. */
    FINISHED,
    /** It is deleted, and a new run has its name. The new pods need the names of the old ones. */
    REPLACED,
    FAILED
}
