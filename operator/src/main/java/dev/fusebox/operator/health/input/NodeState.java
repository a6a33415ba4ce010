package dev.fusebox.operator.health.input;

/**
 * What Kubernetes shows of a node, reduced to what matters before a job restarts without it: whether its kubelet can
 * still learn that a pod was deleted, and whether the job's processes can still run there.
 */
public enum NodeState {
    /** The node's condition Ready is True, and its Lease is not known to be stale. */
    READY,
    /** The node is not ready, or the operator does not know it. Its kubelet may still act. */
    NOT_READY,
    /**
     * The kubelet does not renew the node's Lease, so the operator assumes that it does not learn of deleted pods
     * either. Processes may still run.
     */
    SILENT,
    /** The node is silent, and a taint says that its machine is off, so nothing runs there. */
    OFF;

    /** Returns whether the kubelet has stopped renewing the node's Lease. */
    public boolean isSilent() {
        return this == SILENT || this == OFF;
    }
}
