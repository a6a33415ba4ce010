package dev.fusebox.operator.health.input;

/** What Kubernetes knows of a node, as far as the commands on it are concerned. */
public enum NodeState {
    READY,
    /** It is not ready, or unknown. Its kubelet may still act. */
    NOT_READY,
    /** Its kubelet does not renew its Lease, and so misses deletions. */
    SILENT,
    /** It is silent, and a taint says that its machine is off. */
    OFF;

    public boolean isSilent() {
        return this == SILENT || this == OFF;
    }
}
