package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.VerdictKind;

/**
 * Something that happened to a member's pod, as opposed to its command.
 *
 * @param failure why the pod has failed, for display
 * @param seenNanos when the operator learnt of it; monotonic
 */
record PodLoss(String uid, String name, Kind kind, VerdictKind verdict, String failure, long seenNanos) {
    enum Kind {
        DELETED,
        EVICTED,
        FAILED,
        DECLARED_FAILED
    }
}
