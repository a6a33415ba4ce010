package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.health.suspicion.OpenFailureCases;
import dev.fusebox.operator.roster.PodFact;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Queues the facts, dismissals, readiness rules and rosters that are due for a group's agents. Not thread-safe. */
public final class AgentNotifier {
    private final CurrentEpoch epoch;
    private final AgentStates agentStates;
    private final OpenFailureCases cases;

    private final PodFactReporter podFacts = new PodFactReporter();
    private final EarlyLeaves earlyLeaves;
    private final EndedMembers ended;
    private final Dismissals dismissals;
    private final ReadinessRules readiness;

    /** The agents that have a new stream, on which they have not got the ends of the members. */
    private final Set<String> behind = new TreeSet<>();

    public AgentNotifier(CurrentEpoch epoch, AgentStates agentStates, OpenFailureCases cases) {
        this.epoch = epoch;
        this.agentStates = agentStates;
        this.cases = cases;
        this.ended = epoch.ended();
        this.earlyLeaves = new EarlyLeaves(epoch, agentStates);
        this.dismissals = new Dismissals(agentStates);
        this.readiness = new ReadinessRules(agentStates);
    }

    /** Records that the agent has a new stream, so messages on the old one may be lost. */
    public void reattached(String uid) {
        epoch.members().reattached(uid);
        podFacts.reattached(uid);
        behind.add(uid);

        readiness.reattached(uid);
    }

    public void epochBegins() {
        podFacts.epochBegins();
        ended.followEpoch();
    }

    /** Returns the dismissals for the members of a deleted group. */
    public List<AgentPush> dismissAll() {
        String group = epoch.spec().key();
        return Stream.concat(readiness.withdrawAll(group).stream(), dismissals.all(group).stream())
                .toList();
    }

    /**
     * Sends all members the facts that only Kubernetes knows. Before the fuse is intact a restart is no failure,
     * because no member depends on another yet.
     */
    public void sendPodFacts(Evaluation now) {
        if (!epoch.takeover().isDone()) {
            earlyLeaves.clear();
            return;
        }
        Set<String> members = epoch.members().uids();
        FactBroadcast broadcast = FactBroadcast.in(epoch, agentStates);
        List<EndedMembers.End> ends = ended.update(now);
        for (EndedMembers.End end : ends) {
            PodFact pod = now.byUid().get(end.uid());
            // Deleting the pod of a failed member does not make its exit a planned one.
            if (members.contains(end.uid()) && (pod == null || !pod.ending() || !cases.isOpen(end.uid()))) {
                end.how().event().ifPresent(now.events()::add);
            }
        }
        now.pushes()
                .addAll(broadcast.ofEnds(ends.stream()
                        .filter(end -> !earlyLeaves.isBroadcast(end.uid()))
                        .toList()));
        earlyLeaves.clear();
        if (epoch.fuse() == Fuse.INTACT) {
            boolean late = epoch.persisted().isLate(now.nowNanos());
            List<PodFactReporter.Fact> facts = podFacts.update(
                    members, now.byUid(), agentStates::isAttached, now.nodesGone(), late, now.nowNanos());
            now.pushes().addAll(broadcast.of(facts));
        }
    }

    /**
     * Returns the messages about a changed pod that must not wait for an evaluation. Empty if the evaluation itself
     * must not wait: a member's pod has failed, finished or restarted, or leaves an epoch that is not settled.
     */
    public Optional<List<AgentPush>> aheadOfEvaluation(PodFact pod) {
        if (!epoch.members().contains(pod.uid()) || ended.contains(pod.uid()) || ended.saves(pod)) {
            return Optional.of(List.of());
        }
        if (pod.live()) {
            boolean restarted = epoch.fuse() == Fuse.INTACT && podFacts.hasNewRestart(pod);
            return restarted ? Optional.empty() : Optional.of(List.of());
        }
        boolean settled = epoch.takeover().isDone() && epoch.fuse() != Fuse.FORMING;
        return pod.ending() && settled && !ended.isNeeded(pod)
                ? Optional.of(earlyLeaves.begin(pod.uid()))
                : Optional.empty();
    }

    public void sendReadinessRules(Evaluation now) {
        now.pushes().addAll(readiness.update(epoch.spec(), now.pods(), ended.savingCount()));
    }

    public void sendDismissals(Evaluation now) {
        boolean late = epoch.persisted().isLate(now.nowNanos());
        Set<String> members = epoch.members().uids();
        now.pushes()
                .addAll(dismissals.update(
                        epoch.spec(), epoch.groupEpoch(), members, now.byUid(), late, now.nowNanos()));
    }

    /** An agent on a new stream may have missed any end, and needs them before its roster. */
    public void repeatEnds(Evaluation now) {
        behind.removeIf(
                uid -> !agentStates.isAttached(uid) || epoch.reports().of(uid).isEmpty());
        Set<String> due = PodUids.uids(behind, epoch.members()::contains);
        if (!due.isEmpty() && epoch.takeover().isDone()) {
            behind.removeAll(due);
            now.pushes().addAll(FactBroadcast.in(epoch, agentStates).to(due).ofEnds(ended.all()));
        }
    }

    public void sendRosters(Evaluation now) {
        EpochMembers members = epoch.members();
        members.allow(epoch.spec(), now.pods().withoutRestart());
        members.chooseHardLease(agentStates::predatesHardLeases);
        members.dropRingSeedFor(agentStates::predatesRingSeeds);
        boolean matters =
                switch (epoch.fuse()) {
                    case FORMING, INTACT -> true;
                    // A burnt epoch still gets a roster if that cancels its restarts.
                    case BURNT -> members.spared();
                    case NONE -> false;
                };
        if (matters && epoch.takeover().isDone() && epoch.persisted().maySend(epoch.number(), now.nowNanos())) {
            members.supersedeOtherLeaders(epoch.reports()::of);
            now.pushes().addAll(members.rostersDue(agentStates::isAttached));
        }
    }
}
