package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.suspicion.OpenFailureCases;
import dev.fusebox.operator.roster.PodFact;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Queues the facts, dismissals, readiness rules and rosters that are due for a group's agents. Not thread-safe. */
public final class AgentNotifier {
    private final CurrentEpoch epoch;
    private final AgentStates agentStates;
    private final OpenFailureCases cases;

    private final PodFactReporter podFacts = new PodFactReporter();
    private final Dismissals dismissals;
    private final ReadinessRules readiness;

    public AgentNotifier(CurrentEpoch epoch, AgentStates agentStates, OpenFailureCases cases) {
        this.epoch = epoch;
        this.agentStates = agentStates;
        this.cases = cases;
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
            return;
        }
        Set<String> members = epoch.members().uids();
        FactBroadcast broadcast = new FactBroadcast(epoch.groupEpoch(), epoch.fuse(), members, agentStates);
        for (PodFactReporter.PodEnd end : podFacts.ends(members, now.byUid())) {
            now.pushes().addAll(broadcast.of(end.facts()));
            // Deleting the pod of a failed member does not make its exit a planned one.
            PodFact pod = now.byUid().get(end.uid());
            if (pod == null || !pod.ending() || !cases.isOpen(end.uid())) {
                end.event().ifPresent(now.events()::add);
            }
        }
        if (epoch.fuse() == Fuse.INTACT) {
            boolean late = epoch.persisted().isLate(now.nowNanos());
            List<PodFactReporter.Fact> facts = podFacts.update(
                    members, now.byUid(), agentStates::isAttached, now.nodesGone(), late, now.nowNanos());
            now.pushes().addAll(broadcast.of(facts));
        }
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
