package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReportedFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds two failures of a group's members that Kubernetes shows, but that the agents may not see: the application's
 * container restarted while its agent kept running, or the pod's node was deleted. Each is reported once, and the
 * agents then end the epoch. Not thread-safe; time is an argument.
 *
 * <p>The kubelet reports a restart seconds late. So a restart is ignored when it appears soon after the member joined,
 * its agent reconnected, or the API server recovered. Otherwise a restart that followed the last failure, or that
 * Fusebox ordered, would end the next epoch too. A restart is also ignored while the agent is not connected (attached)
 * to the operator, because the agent's peers detect that failure themselves.
 */
final class PodFactReporter {
    /** How long restarts are ignored. This is well above the time from a restart to the pod status that shows it. */
    static final long SETTLE_NANOS = 10_000_000_000L;

    private final Map<String, RestartCount> counted = new HashMap<>();
    private final Set<String> reattached = new HashSet<>();
    /** The members whose deleted node has been reported. */
    private final Set<String> withoutNode = new HashSet<>();

    /** A container's last known restart count, and the start of the period in which its restarts are ignored. */
    private record RestartCount(int restarts, long settlingSinceNanos) {}

    /**
     * Something that Kubernetes shows about one pod, to be sent to the members.
     *
     * @param detail for display
     * @param endsEpoch whether the pod leaves as planned, but the job cannot go on without it
     */
    record Fact(String uid, ReportedFact.Kind kind, String detail, boolean endsEpoch) {
        Fact(String uid, ReportedFact.Kind kind, String detail) {
            this(uid, kind, detail, false);
        }

        OperatorMessage message(GroupEpoch groupEpoch) {
            return OperatorMessage.newBuilder()
                    .setFact(ReportedFact.newBuilder()
                            .setGroupEpoch(groupEpoch)
                            .setMember(uid)
                            .setKind(kind)
                            .setEndsEpoch(endsEpoch)
                            .setDetail(detail))
                    .build();
        }
    }

    /** Resets the state for a new epoch, in which earlier facts do not count. */
    void epochBegins() {

        counted.clear();
        withoutNode.clear();
    }

    /** Records that the member's agent has reconnected to the operator. */
    void reattached(String uid) {
        reattached.add(uid);
    }

    /** Returns whether the pod has more restarts than the last {@link #update} saw. */
    boolean hasNewRestart(PodFact pod) {
        RestartCount before = counted.get(pod.uid());
        return before != null && pod.containers().restarts() > before.restarts();
    }

    /**
     * Returns the new facts about restarted containers and deleted nodes.
     *
     * @param members pod UIDs
     * @param attached whether a member's agent is attached
     * @param nodesGone names of nodes that were deleted
     * @param late whether the API server is or recently was unavailable
     */
    List<Fact> update(
            Collection<String> members,
            Map<String, PodFact> pods,
            Predicate<String> attached,
            Set<String> nodesGone,
            boolean late,
            long nowNanos) {
        counted.keySet().retainAll(members);
        List<Fact> facts = new ArrayList<>();
        for (String uid : members) {
            PodFact pod = pods.get(uid);
            if (pod == null || !pod.live()) {
                continue;
            }
            if (nodesGone.contains(pod.node()) && withoutNode.add(uid)) {
                facts.add(new Fact(uid, ReportedFact.Kind.NODE_GONE, "its node " + pod.node() + " was deleted"));
            }
            if (attached.test(uid)) {
                restarted(pod, late, nowNanos).ifPresent(facts::add);
            }
        }
        reattached.clear();
        return facts;
    }

    private Optional<Fact> restarted(PodFact pod, boolean late, long nowNanos) {
        int restarts = pod.containers().restarts();
        RestartCount before = counted.get(pod.uid());
        long since = before == null || late || reattached.contains(pod.uid()) ? nowNanos : before.settlingSinceNanos();
        counted.put(pod.uid(), new RestartCount(restarts, since));
        return before != null && restarts > before.restarts() && nowNanos - since >= SETTLE_NANOS
                ? Optional.of(new Fact(
                        pod.uid(),
                        ReportedFact.Kind.CONTAINER_RESTARTED,
                        "its application was restarted; restart count " + restarts))
                : Optional.empty();
    }
}
