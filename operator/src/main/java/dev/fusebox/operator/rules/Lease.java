package dev.fusebox.operator.rules;

/**
 * How recently a kubelet has renewed its node's Lease, which is Kubernetes' heartbeat of a node. The rules for repairs
 * use it as evidence that a node is dead, independently of what the pods say about each other. The age is measured on
 * the operator's own clock, so the node's clock need not be right.
 */
public enum Lease {
    /** The node's Lease was renewed within half its duration. */
    FRESH,
    /** It has not been renewed for half its duration, but has not expired yet. */
    HALF_EXPIRED,
    /** It has not been renewed for its whole duration. */
    EXPIRED,
    /**
     * The operator cannot tell: it has not watched the node's Lease for long enough, or its watch may be missing
     * renewals.
     */
    UNKNOWN;

    /** Returns whether renewals are known to be missing. */
    public boolean isStale() {
        return this == HALF_EXPIRED || this == EXPIRED;
    }
}
