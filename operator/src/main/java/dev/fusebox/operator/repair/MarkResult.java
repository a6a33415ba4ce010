package dev.fusebox.operator.repair;

/** How a {@link MarkTask} has ended. */
public enum MarkResult {
    /** The mark is set or withdrawn, as the task asked. */
    DONE,
    /** The pod has answered on a port. */
    ANSWERED,
    /** The pod has not answered, but a healthy member has. */
    SILENT,
    /** The pod has not answered, but the operator is no independent witness of that. */
    INCONCLUSIVE,
    /** No Service has the pod, so a mark would help no client. */
    NO_SERVICE,
    /** The pod has no mark, because it is the last ready endpoint of a Service. */
    LAST_ENDPOINT,
    /** The pod has no mark, because a disruption budget needs it, and would not protect it as an unready pod. */
    NEEDED_BY_BUDGET,
    /** A request has failed, or the pod has changed. */
    NOT_FRESH,
    /** The operator lacks a right. */
    FORBIDDEN,
    /** An admission webhook or policy has refused the request. */
    NOT_ADMITTED
}
