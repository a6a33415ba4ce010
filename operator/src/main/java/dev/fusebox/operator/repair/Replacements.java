package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RepairHistory;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows the lost pods of one group from review to review. Not thread-safe; time is an argument. */
final class Replacements {
    /** Agents find a new leader, or come back after a crash, well within this time. */
    private static final int STALL_SECONDS = 2 * Limits.WARM_UP_SECONDS;

    private final PeerSilence silence = new PeerSilence();

    /** The pods that were lost beyond doubt, by UID. */
    private Map<String, Removal> confirmed = new HashMap<>();

    private Optional<Long> unreachableSinceNanos = Optional.empty();
    private Optional<Stall> stall = Optional.empty();

    /** Returns the pods that are lost, or may be, by UID. Takes the group's pods, terminating ones too. */
    Map<String, Removal> review(
            RepairPlanner.Group group, List<PodFact> all, RepairHistory history, ClusterView cluster) {
        List<PodFact> pods = applies(group, all, cluster)
                ? all.stream()
                        .filter(pod -> group.spec().selects(pod) && !pod.node().isEmpty() && pod.needsKubeletToEnd())
                        .toList()
                : List.of();
        List<PodFact> started = pods.stream()
                .filter(pod -> pod.injected()
                        && (pod.running()
                                || cluster.agents().connection(pod.uid()).isPresent()))
                .toList();
        silence.update(group.state(), started, cluster);
        LostPods rule = new LostPods(group, started, silence, history, cluster);
        Map<String, Removal> lost = new LinkedHashMap<>();
        Map<String, Removal> before = confirmed;
        confirmed = new HashMap<>();
        for (PodFact pod : pods) {
            rule.find(pod, Optional.ofNullable(before.get(pod.uid()))).ifPresent(removal -> {
                lost.put(pod.uid(), removal);
                if (removal.isConfirmed()) {
                    confirmed.put(pod.uid(), removal);
                }
            });
        }
        boolean agentsCrash = started.isEmpty()
                && pods.stream().anyMatch(pod -> pod.containers().comingBack().isPresent());
        updateStall(rule.hearsTooFew || rule.mostAreSilent || agentsCrash, cluster.now());
        return lost;
    }

    private static boolean applies(RepairPlanner.Group group, List<PodFact> pods, ClusterView cluster) {
        return group.replaces()
                && !group.awaitsResume()
                && pods.stream()
                        .anyMatch(pod -> cluster.isSupervised(pod, group.spec().key()));
    }

    private void updateStall(boolean unreachable, Moment now) {
        unreachableSinceNanos = unreachable ? Optional.of(unreachableSinceNanos.orElse(now.nanos())) : Optional.empty();
        stall = unreachableSinceNanos
                .filter(since -> now.secondsSince(since) >= STALL_SECONDS)
                .map(
                        since -> new Stall(
                                Stall.Kind.AGENTS_UNREACHABLE,
                                "Most agents of the group do not reach the operator or each other, so Fusebox cannot tell which pod is lost."
                                        + " Check the network policies, the nodes, and the log of the container fusebox-agent."));
    }

    Map<String, List<String>> probers() {
        return silence.probers();
    }

    Optional<Stall> stall() {
        return stall;
    }

    boolean isIdle() {
        return probers().isEmpty() && unreachableSinceNanos.isEmpty();
    }
}
