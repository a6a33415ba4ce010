package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.AgentStates.Connection;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import dev.fusebox.operator.rules.RepairHistory;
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

/**
 * Finds the suspects of one group, which are the members that may need a repair now, and gathers the {@link Evidence}
 * about each for the rules that allow or forbid a repair. An instance serves one review of the group.
 *
 * <p>Evidence comes from the agent in the suspect's own pod, from its node's Lease, and from peer probes: the operator
 * asks the agents of a few other members, the probers, whether they can reach the suspect.
 *
 * <p>When the members of an epoch declare one of them failed, that verdict burns the epoch, and the operator opens a
 * {@link Case} for the failed member.
 */
final class GroupEvidence {
    /** The most members that are asked to probe one pod. */
    static final int PROBERS = 5;

    final List<PodFact> suspects;

    /** The members that have a case, but {@linkplain #hasOnlyLostItsPeers have only lost their peers}. */
    final List<PodFact> withoutPeers;

    /**
     * The running members that should be connected to the operator: all but the suspects whose agents report nothing.
     * When under 60 % of them are connected, the fault may lie in the network to the operator instead of in a suspect,
     * so the rules allow no repair.
     */
    final List<PodFact> others;

    private final GroupSpec spec;
    private final GroupState state;
    private final Optional<RepairHistory> history;
    private final ClusterView cluster;
    /** The cases that may need a repair, by pod UID. */
    private final Map<String, Case> cases = new HashMap<>();

    /** The nodes of the members {@link #withoutPeers} that have blamed themselves. */
    private final Set<String> isolatedNodes;

    private final List<PodFact> probers = new ArrayList<>();
    private final Map<String, Set<String>> nodesByZone;

    /** Takes the group's pods, terminating ones too. */
    GroupEvidence(
            GroupSpec spec,
            GroupState state,
            List<PodFact> pods,
            Optional<RepairHistory> history,
            ClusterView cluster) {
        this.history = history;
        this.spec = spec;
        this.state = state;
        this.cluster = cluster;
        state.toJudge().forEach(open -> cases.put(open.uid(), open));
        withoutPeers = !cases.isEmpty() && hasNoThirdParty()
                ? pods.stream().filter(this::hasOnlyLostItsPeers).toList()
                : List.of();
        isolatedNodes = withoutPeers.stream()
                .filter(pod -> cases.get(pod.uid()) instanceof Case open && open.is(VerdictKind.ISOLATED))
                .map(PodFact::node)
                .collect(Collectors.toSet());
        withoutPeers.forEach(pod -> cases.remove(pod.uid()));
        suspects = pods.stream().filter(pod -> isSuspect(pod) || isLeftOut(pod)).toList();
        others = state.selected().stream()
                .filter(pod -> pod.injected() && pod.running())
                .filter(pod -> !isSuspect(pod) || selfReport(pod) != SelfReport.NOTHING)
                .toList();

        nodesByZone = state.selected().stream()
                .filter(pod -> !pod.zone().isEmpty())
                .collect(Collectors.groupingBy(PodFact::zone, Collectors.mapping(PodFact::node, Collectors.toSet())));
        // The rules need confirmation from different nodes and zones. So there is one prober per node, and the first
        // prober of each zone goes to the front of the list.
        Set<String> nodes = new HashSet<>();
        Set<String> zones = new HashSet<>();
        others.stream()
                .filter(pod -> cluster.agents().isAttached(pod.uid()) && nodes.add(pod.node()))
                .forEach(pod -> probers.add(zones.add(pod.zone()) ? 0 : probers.size(), pod));
    }

    /** Returns whether the group has only two sides, neither of which has gone on without the other. */
    private boolean hasNoThirdParty() {
        return state.fuse() != Fuse.INTACT
                && state.selected().stream().map(PodFact::node).distinct().count() <= 2;
    }

    /**
     * Returns whether the pod's case rests on silence, although its agent has reported the burn or a later epoch,
     * and is still heard. When two sides lose contact, each blames the other or itself. Such a pod has then survived
     * the other side, or the link between them is broken, so it needs no repair, and can probe.
     */
    private boolean hasOnlyLostItsPeers(PodFact pod) {
        return cases.get(pod.uid()) instanceof Case open
                && (open.is(VerdictKind.UNREACHABLE) || open.is(VerdictKind.ISOLATED))
                && cluster.hears(pod)
                && (cluster.agents().burnt(pod.uid(), spec.key(), open.epoch())
                        || cluster.agents().epochOf(pod.uid(), spec.key()) > open.epoch());
    }

    /**
     * Returns whether something shows that the pod has failed. A pod without a case can be a suspect too, because it
     * may have failed between two epochs, or be stuck in termination.
     */
    private boolean isSuspect(PodFact pod) {
        if (cases.containsKey(pod.uid())) {
            return true;
        }
        // A stranded pod is Pending, and has no agent.
        if (pod.live() && pod.containers().isStranded()) {
            return isRepairable(pod);
        }
        if (!isWatched(pod)) {
            return false;
        }
        if (isLostPeer(pod)) {
            return true;
        }
        if (cluster.agents().isAttached(pod.uid())) {
            return pod.live()
                    && (selfReport(pod) == SelfReport.FAILED || startup(pod).crashLoop());
        }
        // When this leader has never seen the pod's agent, a faulty configuration may be blocking the agent, and no
        // repair mends that. Its absence from the epoch then counts only on a silent node, or with actOnPeersOnly, by
        // which the user trusts the peers alone. It also counts in the place of a silent pod that was removed.
        boolean credible = cluster.agents().connection(pod.uid()).isPresent()
                || spec.remediation().actOnPeersOnly()
                || history.filter(stored -> stored.hasRemovedPredecessorOf(spec, pod))
                        .isPresent();
        boolean stale = cluster.stale().contains(pod.node());
        // A missing member is absent from the epoch: it has never answered its peers in it.
        if (state.missing().stream().anyMatch(member -> member.uid().equals(pod.uid()))) {
            return stale || credible;
        }
        return stale && !awaitsVerdict(pod);
    }

    /**
     * Returns whether the pod is on the side of a service that has not reported the loss of contact. When the survivor
     * has blamed itself, this pod has no case, and would stay in its Services until its node's Lease is stale.
     */
    private boolean isLostPeer(PodFact pod) {
        return spec.isService()
                && !isolatedNodes.isEmpty()
                && !isolatedNodes.contains(pod.node())
                && !withoutPeers.contains(pod)
                && state.fuse() == Fuse.BURNT
                && state.roster().contains(pod.uid())
                && !cluster.agents().burnt(pod.uid(), spec.key(), state.epoch());
    }

    /**
     * Returns whether the pod's peers are watching it in a running epoch, and have yet to declare it failed. When a
     * group has long timeouts, the node's Lease can expire first. The repair must still wait, because the peers would
     * take an eviction for a planned exit, and never end the epoch.
     */
    private boolean awaitsVerdict(PodFact pod) {
        return state.fuse() == Fuse.INTACT
                && !state.present().isEmpty()
                && state.roster().contains(pod.uid());
    }

    /**
     * Returns whether the current epoch began without the pod, and its agent has been disconnected for longer than a
     * restart takes. No member watches a pod outside the epoch, so it is made a suspect to have it probed.
     */
    private boolean isLeftOut(PodFact pod) {
        return isWatched(pod)
                && cluster.agents().epochOf(pod.uid(), spec.key()) < state.epoch()
                && detachedSinceNanos(pod)
                        .filter(since -> cluster.now().nanos() - since >= AgentStates.REATTACH_NANOS)
                        .isPresent();
    }

    /**
     * Returns since when the pod's agent has been disconnected from the operator; empty if it is connected, or may
     * never have worked. When this leader has never seen the agent but an incident names the pod, the agent has worked,
     * even if the previous leader could not store its case. The time then counts from the change of leader.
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

    /** Returns whether the group's mode allows repairs, and the pod is a running member with an agent. */
    private boolean isWatched(PodFact pod) {
        return isRepairable(pod) && pod.running();
    }

    private boolean isRepairable(PodFact pod) {
        return spec.remediation().mode() != RemediationPolicy.Mode.OBSERVE
                && pod.injected()
                && !pod.finished()
                && spec.selects(pod);
    }

    private Startup startup(PodFact pod) {
        return state.availability().of(pod.uid());
    }

    /**
     * Returns whether the suspect counts against {@code maxUnhealthy}, above which all repairs stop. A pod that is
     * starting does not count, nor does one that runs again after a crash. A pod that was only left out of the epoch
     * counts once a peer probe fails, because until then it may merely have lost its connection to the operator.
     */
    boolean isUnhealthy(PodFact pod, Evidence evidence) {
        return pod.live()
                && !startup(pod).isStarting()
                && !isBackFromCrash(pod)
                && evidence.isUnhealthy()
                && (isSuspect(pod) || evidence.probes().failing() > 0);
    }

    /**
     * Returns whether a pod whose crash Kubernetes reported runs and is healthy again. Its case does not show that,
     * because the case stays open until the next epoch has begun.
     */
    private boolean isBackFromCrash(PodFact pod) {
        return Optional.ofNullable(cases.get(pod.uid()))
                        .filter(open -> open.is(VerdictKind.REPORTED))
                        .isPresent()
                && pod.containers().start().stage().runs()
                && cluster.hears(pod)
                && cluster.agents().applicationHealthy(pod.uid());
    }

    /** Returns what the pod's own agent says about its application; nothing unless the agent has reported lately. */
    SelfReport selfReport(PodFact pod) {
        Optional<Case> open = Optional.ofNullable(cases.get(pod.uid()));
        Optional<Connection> stream = cluster.agents().connection(pod.uid()).filter(c -> cluster.hears(pod));
        if (stream.isEmpty()) {
            return SelfReport.NOTHING;
        }
        // This member has not failed. It has a case only because fate RestartPods replaces the survivors of a burn.
        if (open.filter(Case::isOfFate).isPresent()) {
            return SelfReport.BURNT;
        }
        boolean failed = stream.get().applicationFailed() || startup(pod).phase() == Startup.Phase.FAILS_CHECK;
        if (open.filter(c -> c.is(VerdictKind.APPLICATION_FAILED)).isPresent()) {
            return failed ? SelfReport.FAILED : SelfReport.RECOVERED;
        }
        // Without a case, a reported failure counts only under spec.fate Notify, which just tells the other members.
        // Under the fates that restart them, healthy members report a failure too while they restart.
        return failed && spec.fate() == Fate.NOTIFY ? SelfReport.FAILED : SelfReport.NOTHING;
    }

    /** Returns the members on other nodes that are asked to probe the suspect. They need not have seen it fail. */
    List<PodFact> probersOf(PodFact suspect) {
        return probers.stream()
                .filter(pod -> !pod.node().equals(suspect.node()))
                .limit(PROBERS)
                .toList();
    }

    /**
     * Returns whether probes from two zones can be demanded. When the suspect's node is the group's only one in its
     * zone, that zone does not count, because it has no member that could probe.
     */
    private boolean othersSpanZones(PodFact suspect) {
        return nodesByZone.values().stream()
                        .filter(nodes -> !nodes.equals(Set.of(suspect.node())))
                        .count()
                > 1;
    }

    /**
     * Returns the evidence for a mark. The first peer probes fail only after their timeout, while clients lose requests.
     * So until they know more, the votes of a fresh verdict stand in for them.
     */
    Evidence withVotes(PodFact pod, Evidence evidence) {
        Evidence.Probes probes = evidence.probes();
        return Optional.ofNullable(cases.get(pod.uid()))
                .filter(open -> cluster.probes().isFresh(open.openedNanos()))
                .map(open -> open.votesAsProbes(othersSpanZones(pod)))
                .filter(votes -> !probes.reached() && !probes.confirmFailure() && votes.failing() > probes.failing())
                .map(evidence::with)
                .orElse(evidence);
    }

    /**
     * Returns the evidence about a suspect whose failure began at {@code failedNanos}. Earlier probes do not count. Its
     * time to recover began at {@code patienceNanos}.
     */
    Evidence about(PodFact pod, long failedNanos, long patienceNanos) {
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
                now.secondsSince(patienceNanos),
                Evidence.Silence.UNCONFIRMED);
    }
}
