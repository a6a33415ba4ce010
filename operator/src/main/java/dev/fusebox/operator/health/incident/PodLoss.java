package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.VerdictKind;

/**
 * The loss of one of a job's pods, as opposed to a failure of the command in it. When a pod is lost, the commands in
 * the other pods fail too. {@link CauseRule} compares the time of the loss with the times of their errors, so that the
 * status names the lost pod instead of one of those commands.
 *
 * @param uid the pod's UID
 * @param name the pod's name
 * @param verdict the loss in the terms in which the agents report a pod's end, such as left or unreachable
 * @param failure Kubernetes' description of why the pod has failed, for display; empty unless the kind is FAILED
 * @param seenNanos when the operator learnt of the loss, on its monotonic clock
 */
record PodLoss(String uid, String name, Kind kind, VerdictKind verdict, String failure, long seenNanos) {
    enum Kind {
        /** The pod is terminating or gone, and is not known to have been evicted. */
        DELETED,
        EVICTED,
        /** Kubernetes reports that the pod has failed. */
        FAILED,
        /** The agents in the other pods have declared the pod failed, for example because it does not answer them. */
        DECLARED_FAILED
    }
}
