package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.AgentStates.Connection;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import dev.fusebox.operator.rules.Startup;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the members of one group that may need a repair now, and what the agents report about them. */
final class GroupEvidence {
    static final int PROBERS = 5;

    final List<PodFact> suspects;

    /** The running members whose agents are expected to be attached. */
    final List<PodFact> others;

    private final GroupSpec spec;
    private final GroupState state;
    private final ClusterView cluster;
    private final Map<String, Case> cases = new HashMap<>();
    private final List<PodFact> probers = new ArrayList<>();
    private final Map<String, Set<String>> nodesByZone;

    /** Takes the group's pods, terminating ones too. */
    GroupEvidence(GroupSpec spec, GroupState state, List<PodFact> pods, ClusterView cluster) {
        this.spec = spec;
        this.state = state;
        this.cluster = cluster;
        state.toJudge().forEach(open -> cases.put(open.uid(), open));
        suspects = pods.stream().filter(pod -> isSuspect(pod) || isLeftOut(pod)).toList();
        others = state.selected().stream()
                .filter(pod -> pod.injected() && pod.running())
                .filter(pod -> !isSuspect(pod) || selfReport(pod) != SelfReport.NOTHING)
                .toList();

        nodesByZone = state.selected().stream()
                .filter(pod -> !pod.zone().isEmpty())
                .collect(Collectors.groupingBy(PodFact::zone, Collectors.mapping(PodFact::node, Collectors.toSet())));
        // One prober per node, and those in different zones first.
        Set<String> nodes = new HashSet<>();
        Set<String> zones = new HashSet<>();
        others.stream()
                .filter(pod -> cluster.agents().isAttached(pod.uid()) && nodes.add(pod.node()))
                .forEach(pod -> probers.add(zones.add(pod.zone()) ? 0 : probers.size(), pod));
    }

    /** A failure needs no case: it may have happened between two epochs, or its pod may be stuck in termination. */
    private boolean isSuspect(PodFact pod) {
        if (cases.containsKey(pod.uid())) {
            return true;
        }
        if (!isWatched(pod)) {
            return false;
        }
        if (cluster.agents().isAttached(pod.uid())) {
            return pod.live()
                    && (selfReport(pod) == SelfReport.FAILED || startup(pod).crashLoop());
        }
        // An agent that this leader has never seen may be blocked by its set-up, which no repair mends.
        boolean credible = cluster.agents().connection(pod.uid()).isPresent()
                || spec.remediation().actOnPeersOnly();
        boolean stale = cluster.stale().contains(pod.node());
        if (state.missing().stream().anyMatch(member -> member.uid().equals(pod.uid()))) {
            return stale || credible;
        }
        return stale && !awaitsVerdict(pod);
    }

    /**
     * A node's Lease can expire before the timeouts of a patient group. The peers would take an eviction at that time
     * for a planned leave, and never burn the fuse.
     */
    private boolean awaitsVerdict(PodFact pod) {
        return state.fuse() == Fuse.INTACT
                && !state.present().isEmpty()
                && state.roster().contains(pod.uid());
    }

    /** No member observes a pod that the epoch began without, so only probes can show that it has failed. */
    private boolean isLeftOut(PodFact pod) {
        return isWatched(pod)
                && cluster.agents().epochOf(pod.uid(), spec.key()) < state.epoch()
                && detachedSinceNanos(pod)
                        .filter(since -> cluster.now().nanos() - since >= AgentStates.REATTACH_NANOS)
                        .isPresent();
    }

    /**
     * Empty for an agent that is attached, or may never have worked. The subject of the latest incident has worked,
     * also if the leader that saw it fail could not store its case.
     */
    private Optional<Long> detachedSinceNanos(PodFact pod) {
        Optional<Connection> connection = cluster.agents().connection(pod.uid());
        if (connection.isPresent()) {
            return connection.filter(c -> !c.attached()).map(Connection::sinceNanos);
        }
        boolean wasMember = state.incidents().stream()
                .anyMatch(incident -> incident.subjects().contains(pod.uid()));
        return wasMember ? Optional.of(cluster.now().leadingSinceNanos()) : Optional.empty();
    }

    private boolean isWatched(PodFact pod) {
        return spec.remediation().mode() != RemediationPolicy.Mode.OBSERVE
                && pod.injected()
                && pod.running()
                && !pod.finished()
                && spec.selects(pod);
    }

    private Startup startup(PodFact pod) {
        return state.availability().of(pod.uid());
    }

    /**
     * Returns whether the suspect counts against maxUnhealthy. A pod that is starting does not, nor one that has started
     * again after a crash. One that is left out may only have lost the operator.
     */
    boolean isUnhealthy(PodFact pod, Evidence evidence) {
        return pod.live()
                && !startup(pod).isStarting()
                && !isBackFromCrash(pod)
                && evidence.isUnhealthy()
                && (isSuspect(pod) || evidence.probes().failing() > 0);
    }

    /** The case of a crash stays open until the next epoch has begun. */
    private boolean isBackFromCrash(PodFact pod) {
        return Optional.ofNullable(cases.get(pod.uid()))
                        .filter(open -> open.is(VerdictKind.REPORTED))
                        .isPresent()
                && pod.containers().start().stage().runs()
                && cluster.hears(pod)
                && cluster.agents().applicationHealthy(pod.uid());
    }

    SelfReport selfReport(PodFact pod) {
        Optional<Case> open = Optional.ofNullable(cases.get(pod.uid()));
        Optional<Connection> stream = cluster.agents().connection(pod.uid()).filter(c -> cluster.hears(pod));
        if (stream.isEmpty()) {
            return SelfReport.NOTHING;
        }
        if (open.filter(Case::isOfFate).isPresent()) {
            return SelfReport.BURNT;
        }
        boolean failed = stream.get().applicationFailed() || startup(pod).phase() == Startup.Phase.FAILS_CHECK;
        if (open.filter(c -> c.is(VerdictKind.APPLICATION_FAILED)).isPresent()) {
            return failed ? SelfReport.FAILED : SelfReport.RECOVERED;
        }
        // Under the other fates, the survivors of a burn report a failure while they restart.
        return failed && spec.fate() == Fate.NOTIFY ? SelfReport.FAILED : SelfReport.NOTHING;
    }

    /** Returns the members that are asked to probe the suspect. They need not have seen it fail. */
    List<PodFact> probersOf(PodFact suspect) {
        return probers.stream()
                .filter(pod -> !pod.node().equals(suspect.node()))
                .limit(PROBERS)
                .toList();
    }

    /** If the suspect's node is alone in its zone, no member of that zone can probe it. */
    private boolean othersSpanZones(PodFact suspect) {
        return nodesByZone.values().stream()
                        .filter(nodes -> !nodes.equals(Set.of(suspect.node())))
                        .count()
                > 1;
    }

    Evidence about(PodFact pod, long failedNanos) {
        Moment now = cluster.now();
        long changedNanos = cluster.agents()
                .connection(pod.uid())
                .map(Connection::sinceNanos)
                .orElse(now.leadingSinceNanos());
        boolean attached = cluster.agents().isAttached(pod.uid());
        return new Evidence(
                selfReport(pod),
                cluster.probes().count(probersOf(pod), pod.uid(), failedNanos, othersSpanZones(pod)),
                attached ? OptionalLong.empty() : OptionalLong.of(now.secondsSince(changedNanos)),
                cluster.lease(pod.node()),
                cluster.answering().contains(pod.node()),
                now.secondsSince(failedNanos),
                Evidence.Silence.UNCONFIRMED);
    }
}
