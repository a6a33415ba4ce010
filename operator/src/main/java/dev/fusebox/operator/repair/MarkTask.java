package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.UnreadyMark;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One piece of work on the {@link UnreadyMark} of a pod. Many run at once, beside the repairs, but one for each pod. */
public sealed interface MarkTask {
    /** Returns the pod as the planner saw it. */
    PodFact pod();

    /**
     * Connects to the ports on which the pod serves, to find out whether it is silent.
     *
     * @param healthy members on other nodes. When they do not answer on those ports either, a NetworkPolicy may keep
     *     the operator out, and the pod's silence shows nothing
     * @param accuserNode present if only the members of that one node can accuse the pod
     */
    record Listen(PodFact pod, List<PodFact> healthy, Optional<String> accuserNode) implements MarkTask {}

    /**
     * Marks the pod. After a failed check, it leaves a Service's last ready endpoint in, or puts it back.
     *
     * @param out the UIDs of other pods that do not serve, which the EndpointSlices may not show yet
     * @param plannedNanos when it was decided, on the monotonic clock; the worker does not act on an old plan
     * @param dryRun whether nothing is written
     */
    record TakeOut(PodFact pod, UnreadyMark.Cause cause, Set<String> out, long plannedNanos, boolean dryRun)
            implements MarkTask {}

    /** Withdraws the mark, if the pod is ready without it. */
    record PutBack(PodFact pod) implements MarkTask {}
}
