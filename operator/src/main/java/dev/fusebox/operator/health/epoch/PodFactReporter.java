package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.roster.PodFact;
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
import org.jspecify.annotations.Nullable;

/**
 * Finds the facts about an epoch's members that only Kubernetes knows, and reports each once: a pod ended, a container
 * restarted next to a live agent, a node was deleted. Not thread-safe; time is an argument.
 *
 * <p>The kubelet reports a restart seconds late. So restarts are ignored if they appear soon after the member joined,
 * its agent reattached, or the API server recovered: a restart that followed the last burn, or that Fusebox ordered,
 * must not burn the next epoch. They are also ignored while the agent is detached, because its peers detect that
 * themselves.
 */
final class PodFactReporter {
    /** Well above the time from a restart to the pod's status that shows it. */
    static final long SETTLE_NANOS = 10_000_000_000L;

    private final Map<String, RestartCount> counted = new HashMap<>();
    private final Set<String> reattached = new HashSet<>();
    private final Set<String> withoutNode = new HashSet<>();
    private final Set<String> ended = new HashSet<>();

    private record RestartCount(int restarts, long settlingSinceNanos) {}

    /** A fact to send to all members. */
    record Fact(String uid, ReportedFact.Kind kind, String detail) {
        OperatorMessage message(GroupEpoch groupEpoch) {
            return OperatorMessage.newBuilder()
                    .setFact(ReportedFact.newBuilder()
                            .setGroupEpoch(groupEpoch)
                            .setMember(uid)
                            .setKind(kind)
                            .setDetail(detail))
                    .build();
        }
    }

    /**
     * The end of a member's pod.
     *
     * @param event the event to emit; empty if the pod is only known to be gone
     */
    record PodEnd(List<Fact> facts, Optional<HealthEvent> event) {
        String uid() {
            return facts.getFirst().uid();
        }
    }

    /** Resets the state for a new epoch, in which earlier facts do not count. */
    void epochBegins() {
        ended.clear();
        counted.clear();
        withoutNode.clear();
    }

    /** Records that the member's agent has a new stream. */
    void reattached(String uid) {
        reattached.add(uid);
    }

    /** Returns the pods that have ended or begun to terminate since the last call. */
    List<PodEnd> ends(Collection<String> members, Map<String, PodFact> pods) {
        return members.stream()
                .filter(uid -> !isLive(pods.get(uid)) && ended.add(uid))
                .map(uid -> end(uid, pods.get(uid)))
                .toList();
    }

    private static boolean isLive(@Nullable PodFact pod) {
        return pod != null && pod.live();
    }

    /** Returns whether {@link #ends} has returned the member's end in this epoch. */
    boolean hasEnded(String uid) {
        return ended.contains(uid);
    }

    /** Returns whether the pod has more restarts than the last {@link #update} saw. */
    boolean hasNewRestart(PodFact pod) {
        RestartCount before = counted.get(pod.uid());
        return before != null && pod.containers().restarts() > before.restarts();
    }

    /** Returns the fact about a pod that is being deleted. */
    static Fact leave(String uid) {
        return new Fact(uid, ReportedFact.Kind.POD_LEFT, "pod is ending");
    }

    /** Returns the end of a pod that is gone or no longer live. */
    static PodEnd end(String uid, @Nullable PodFact pod) {
        if (pod == null) {
            return new PodEnd(List.of(new Fact(uid, ReportedFact.Kind.POD_GONE, "its pod is gone")), Optional.empty());
        }
        if (pod.ending() || pod.failure().isEmpty()) {
            Fact fact = pod.ending() ? leave(uid) : new Fact(uid, ReportedFact.Kind.POD_LEFT, "pod has finished");
            return new PodEnd(List.of(fact), Optional.of(new HealthEvent.Left(pod.name())));
        }
        String how = "its pod failed: " + pod.failure();
        return new PodEnd(
                List.of(
                        new Fact(uid, ReportedFact.Kind.POD_GONE, how),
                        new Fact(uid, ReportedFact.Kind.POD_FAILED, how)),
                Optional.of(new HealthEvent.Ended(pod.name(), pod.failure())));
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
