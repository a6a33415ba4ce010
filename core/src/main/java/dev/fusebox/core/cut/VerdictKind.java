package dev.fusebox.core.cut;

/** The conclusions of the verdict table about a subject. */
public enum VerdictKind {
    /** A planned exit, not a failure. */
    LEFT,
    /** The subject reports that its own application failed. */
    APPLICATION_FAILED,
    /** The operator reports what only Kubernetes knows. */
    REPORTED,
    /** Only some observers reach the subject. This is a fault of links, not of the subject. */
    LINK_DEGRADED,
    /** Enough observers cannot reach the subject, and there is no valid vouch for it. */
    UNREACHABLE,
    /** This member itself is cut off from the others. */
    ISOLATED
}
