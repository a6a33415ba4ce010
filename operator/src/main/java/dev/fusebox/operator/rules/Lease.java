package dev.fusebox.operator.rules;

/** The age of a node's Lease by the operator's own clock. */
public enum Lease {
    /** Renewed within half its duration. */
    FRESH,
    HALF_EXPIRED,
    EXPIRED,
    /** Not watched for long enough, or the watch is in doubt. */
    UNKNOWN;

    /** Returns whether renewals are known to be missing. */
    public boolean isStale() {
        return this == HALF_EXPIRED || this == EXPIRED;
    }
}
