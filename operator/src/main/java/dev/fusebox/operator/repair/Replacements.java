package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.rules.RepairSituation;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows the lost pods of one group from review to review. Not thread-safe; time is an argument. */
final class Replacements {
    /** Agents find a new leader, or come back after a crash, well within this time. */
    static final int STALL_SECONDS = 2 * Limits.WARM_UP_SECONDS;

    private final PeerSilence silence = new PeerSilence();

    /** The pods that were lost beyond doubt, by UID. */
    private Map<String, Removal> confirmed = new HashMap<>();

    private final Since unreachable = new Since();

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
        unreachable.update(
                rule.hearsTooFew || rule.mostAreSilent || agentsCrash,
                cluster.now().nanos());
        return lost;
    }

    /** Returns whether a group at rest may have a lost pod: one that does not finish terminating. */
    static boolean needReview(RepairPlanner.Group group) {
        return group.spec().remediation().replacesPods()
                && group.pods().get().stream().anyMatch(PodFact::ending);
    }

    /** Returns whether the object is left to replacements: a pod without an action, or a node that looks well. */
    static boolean supersede(RepairSituation repair) {
        boolean nodeLooksWell = !repair.evidence().lease().isStale() && !repair.hasNodeFault();
        return repair.policy().replacesPods()
                && (repair.onNode() ? nodeLooksWell : repair.action().kind() == Action.Kind.NONE);
    }

    private static boolean applies(RepairPlanner.Group group, List<PodFact> pods, ClusterView cluster) {
        return group.spec().remediation().replacesPods()
                && !group.awaitsResume()
                && pods.stream()
                        .anyMatch(pod -> cluster.isSupervised(pod, group.spec().key()));
    }

    Map<String, List<String>> probers() {
        return silence.probers();
    }

    Optional<Stall> stall(Moment now) {
        if (!unreachable.hasLasted(STALL_SECONDS, now.nanos())) {
            return Optional.empty();
        }
        return Optional.of(new Stall(
                Stall.Kind.AGENTS_UNREACHABLE,
                "Most agents of the group do not reach the operator or each other, so Fusebox cannot tell which pod is lost."
                        + " Check the network policies, the nodes, and the log of the container fusebox-agent."));
    }

    boolean isIdle() {
        return probers().isEmpty() && unreachable.startNanos().isEmpty();
    }
}
