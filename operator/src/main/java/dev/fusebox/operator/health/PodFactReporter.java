package dev.fusebox.operator.health;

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
 * What only Kubernetes knows of the members of one epoch, each told once: how a pod ended, a container that was restarted beside a live
 * agent, a node object that was deleted. Not thread-safe; time is an argument.
 *
 * <p>The kubelet tells of a restart seconds after it. So what shows soon after a member joined the epoch, or after its agent came back, is
 * of the past: the restart that followed the last burn, or one that we ordered ourselves, must not burn the epoch that follows it. So is
 * what the API server tells when it comes back. While the agent is away nothing is told either: its peers see that by themselves.
 */
final class PodFactReporter {
    /** Well above the time from a restart to the pod's status that shows it. */
    static final long SETTLE_NANOS = 10_000_000_000L;

    private final Map<String, RestartCount> counted = new HashMap<>();
    private final Set<String> reattached = new HashSet<>();
    private final Set<String> withoutNode = new HashSet<>();
    private final Set<String> ended = new HashSet<>();

    private record RestartCount(int restarts, long settlingSinceNanos) {}

    /** Something to tell all members. */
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
     * @param event for people; none where nothing is known but that it is gone
     */
    record PodEnd(List<Fact> facts, Optional<HealthEvent> event) {}

    /** A new epoch: nothing that happened before counts in it. */
    void epochBegins() {
        ended.clear();
        counted.clear();
        withoutNode.clear();
    }

    /** The agent of that member has a new stream. */
    void reattached(String uid) {
        reattached.add(uid);
    }

    /** Whose pods have ended since the last look, or end now. */
    List<PodEnd> ends(Collection<String> members, Map<String, PodFact> pods) {
        return members.stream()
                .filter(uid -> !isLive(pods.get(uid)) && ended.add(uid))
                .map(uid -> end(uid, pods.get(uid)))
                .toList();
    }

    private static boolean isLive(@Nullable PodFact pod) {
        return pod != null && pod.live();
    }

    private static PodEnd end(String uid, @Nullable PodFact pod) {
        if (pod == null) {
            return new PodEnd(List.of(new Fact(uid, ReportedFact.Kind.POD_GONE, "pod is gone")), Optional.empty());
        }
        if (pod.ending() || pod.failure().isEmpty()) {
            String how = pod.ending() ? "pod is ending" : "pod has finished";
            return new PodEnd(
                    List.of(new Fact(uid, ReportedFact.Kind.POD_LEFT, how)),
                    Optional.of(new HealthEvent.Left(pod.name())));
        }
        String how = "pod failed: " + pod.failure();
        return new PodEnd(
                List.of(
                        new Fact(uid, ReportedFact.Kind.POD_GONE, how),
                        new Fact(uid, ReportedFact.Kind.POD_FAILED, how)),
                Optional.of(new HealthEvent.Ended(pod.name(), pod.failure())));
    }

    /**
     * What else is new.
     *
     * @param members pod UIDs
     * @param attached whether the agent of a member is
     * @param nodesGone names of nodes that were deleted
     * @param late whether the API server is away, or was until now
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
                facts.add(new Fact(uid, ReportedFact.Kind.NODE_GONE, "node " + pod.node() + " was deleted"));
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
                        "a container was restarted, " + restarts + " in all"))
                : Optional.empty();
    }
}
