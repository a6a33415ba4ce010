package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.suspicion.OpenFailureCases;
import dev.fusebox.operator.roster.PodFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Queues the facts, dismissals, readiness rules and rosters that are due for a group's agents. Not thread-safe. */
public final class AgentNotifier {
    private final CurrentEpoch epoch;
    private final AgentStates agentStates;
    private final OpenFailureCases cases;

    private final PodFactReporter podFacts = new PodFactReporter();
    private final EarlyLeaves earlyLeaves;
    private final Dismissals dismissals;
    private final ReadinessRules readiness;

    public AgentNotifier(CurrentEpoch epoch, AgentStates agentStates, OpenFailureCases cases) {
        this.epoch = epoch;
        this.agentStates = agentStates;
        this.cases = cases;
        this.earlyLeaves = new EarlyLeaves(epoch, agentStates);
        this.dismissals = new Dismissals(agentStates);
        this.readiness = new ReadinessRules(agentStates);
    }

    /** Records that the agent has a new stream, so messages on the old one may be lost. */
    public void reattached(String uid) {
        epoch.members().reattached(uid);
        podFacts.reattached(uid);

        readiness.reattached(uid);
    }

    public void epochBegins() {
        podFacts.epochBegins();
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
        List<String> leaves = new ArrayList<>();
        List<PodFactReporter.Fact> others = new ArrayList<>();
        for (PodFactReporter.PodEnd end : podFacts.ends(members, now.byUid())) {
            PodFact pod = now.byUid().get(end.uid());
            if (pod == null || !pod.ending()) {
                others.addAll(end.facts());
            } else if (!earlyLeaves.isBroadcast(end.uid())) {
                leaves.add(end.uid());
            }
            // Deleting the pod of a failed member does not make its exit a planned one.
            if (pod == null || !pod.ending() || !cases.isOpen(end.uid())) {
                end.event().ifPresent(now.events()::add);
            }
        }
        earlyLeaves.clear();
        now.pushes().addAll(broadcast.ofLeaves(leaves));
        now.pushes().addAll(broadcast.of(others));
        if (epoch.fuse() == Fuse.INTACT) {
            boolean late = epoch.persisted().isLate(now.nowNanos());
            List<PodFactReporter.Fact> facts = podFacts.update(
                    members, now.byUid(), agentStates::isAttached, now.nodesGone(), late, now.nowNanos());
            now.pushes().addAll(broadcast.of(facts));
        }
    }

    public EarlyLeaves earlyLeaves() {
        return earlyLeaves;
    }

    /**
     * Returns the messages about a changed pod that must not wait for an evaluation. Empty if the evaluation itself
     * must not wait: a member's pod has failed, finished or restarted, or leaves an epoch that is not settled.
     */
    public Optional<List<AgentPush>> aheadOfEvaluation(PodFact pod) {
        if (!epoch.members().contains(pod.uid()) || podFacts.hasEnded(pod.uid())) {
            return Optional.of(List.of());
        }
        if (pod.live()) {
            boolean restarted = epoch.fuse() == Fuse.INTACT && podFacts.hasNewRestart(pod);
            return restarted ? Optional.empty() : Optional.of(List.of());
        }
        boolean settled = epoch.takeover().isDone() && epoch.fuse() != Fuse.FORMING;
        return pod.ending() && settled ? Optional.of(earlyLeaves.begin(pod.uid())) : Optional.empty();
    }

    public void sendReadinessRules(Evaluation now) {
        now.pushes().addAll(readiness.update(epoch.spec(), now.pods()));
    }

    public void sendDismissals(Evaluation now) {
        boolean late = epoch.persisted().isLate(now.nowNanos());
        Set<String> members = epoch.members().uids();
        now.pushes()
                .addAll(dismissals.update(
                        epoch.spec(), epoch.groupEpoch(), members, now.byUid(), late, now.nowNanos()));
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
