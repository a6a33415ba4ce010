package dev.fusebox.operator.kubernetes.requests;

/** How a request that changes something ended. */
public enum Answer {
    /** It is done. */
    DONE,
    /** Nothing was done: the object has changed, or its UID is another one. */
    CONFLICT,
    /** Nothing was done: there is no such object. */
    ABSENT,
    /** Nothing was done: a PodDisruptionBudget stands against it for now. */
    REFUSED,
    /** Nothing was done: the API server is overloaded, or an admission webhook asks for a retry. */
    THROTTLED,
    /** Nothing was done: an admission webhook or policy denies the request, or a webhook fails. */
    NOT_ADMITTED,
    /** Nothing was done: the operator lacks the right. */
    FORBIDDEN,
    /** The outcome is unknown: no answer came, or one that does not say. */
    UNCERTAIN
}
