package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.health.suspicion.OpenFailureCases;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which messages the operator sends to a group's agents, and adds them to the output of the current evaluation,
 * which is one pass of the operator over the group.
 *
 * <p>There are four kinds. A roster lists the members and settings of the current epoch. A fact tells the members what
 * only Kubernetes knows, such as that a pod was deleted. A readiness rule says when the agent's readiness probe passes.
 * A dismissal tells an agent that it is no longer in the group. Not thread-safe.
 */
public final class AgentNotifier {
    private final CurrentEpoch epoch;
    private final AgentStates agentStates;
    private final OpenFailureCases cases;

    private final PodFactReporter podFacts = new PodFactReporter();
    private final EarlyLeaves earlyLeaves;
    private final EndedMembers ended;
    private final Dismissals dismissals;
    private final ReadinessRules readiness;

    /** The agents that have reconnected, and have not been told again which members have ended. */
    private final Set<String> reconnected = new TreeSet<>();

    public AgentNotifier(CurrentEpoch epoch, AgentStates agentStates, OpenFailureCases cases) {
        this.epoch = epoch;
        this.agentStates = agentStates;
        this.cases = cases;
        this.ended = epoch.ended();
        this.earlyLeaves = new EarlyLeaves(epoch);
        this.dismissals = new Dismissals(agentStates);
        this.readiness = new ReadinessRules(agentStates);
    }

    /**
     * Records that the agent has reconnected. It gets its messages again, because the old stream may have lost them.
     */
    public void reattached(String uid) {
        epoch.members().reattached(uid);
        podFacts.reattached(uid);
        reconnected.add(uid);

        readiness.reattached(uid);
    }

    public void epochBegins() {
        podFacts.epochBegins();
        ended.followEpoch();
    }

    /** Returns the messages that withdraw a deleted group and its readiness rules from all agents. */
    public List<AgentPush> dismissAll() {
        String group = epoch.spec().key();
        return Stream.concat(readiness.withdrawAll(group).stream(), dismissals.all(group).stream())
                .toList();
    }

    /**
     * Tells all members which pods have ended, which containers have restarted, and which nodes were deleted. While the
     * epoch is still forming, that is, its members still connect to each other, a restart is not reported as a failure,
     * because no member depends on another yet.
     */
    public void sendPodFacts(Evaluation now) {
        // A new leader of the operator does not know the members until their agents have reported.
        if (!epoch.takeover().isDone()) {
            earlyLeaves.clear();
            return;
        }
        Set<String> members = epoch.members().uids();
        FactBroadcast broadcast = FactBroadcast.in(epoch, agentStates);
        List<EndedMembers.End> ends = ended.update(now);
        for (EndedMembers.End end : ends) {
            PodFact pod = now.byUid().get(end.uid());
            // When a member has failed and its pod is then deleted, no Kubernetes event is emitted, because the event
            // would present the exit as a planned one.
            if (members.contains(end.uid()) && (pod == null || !pod.ending() || !cases.isOpen(end.uid()))) {
                end.how().event().ifPresent(now.events()::add);
            }
        }
        now.pushes().addAll(broadcast.ofEnds(ends));
        earlyLeaves.clear();
        if (epoch.fuse() == Fuse.INTACT) {
            boolean late = epoch.persisted().isLate(now.nowNanos());
            List<PodFactReporter.Fact> facts = podFacts.update(
                    members, now.byUid(), agentStates::isAttached, now.nodesGone(), late, now.nowNanos());
            now.pushes().addAll(broadcast.of(facts));
        }
    }

    /**
     * Returns the messages about a changed pod that must go out now if the group's next evaluation is put off, as it is
     * while many pods of a large group change. They tell of a planned deletion, which peers would otherwise take for a
     * failure.
     *
     * @return empty if the evaluation must not be put off: a member's pod has failed, finished or restarted, or it is
     *     being deleted while the job needs it, while the epoch is forming, or while a new leader is taking over. An
     *     end that the members already know, or a needed pod that is still saving its work, does not make the
     *     evaluation urgent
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

    /**
     * Tells each reconnected agent again of all members that have ended, because it may have missed any of them. Call
     * before {@link #sendRosters}, so that the agent knows why its roster lacks those members.
     */
    public void repeatEnds(Evaluation now) {
        reconnected.removeIf(
                uid -> !agentStates.isAttached(uid) || epoch.reports().of(uid).isEmpty());
        Set<String> due = PodUids.uids(reconnected, epoch.members()::contains);
        if (!due.isEmpty() && epoch.takeover().isDone()) {
            reconnected.removeAll(due);
            now.pushes().addAll(FactBroadcast.in(epoch, agentStates).to(due).ofEnds(ended.all()));
        }
    }

    /** Brings the roster's settings up to date, and sends the roster to each connected member that lacks it. */
    public void sendRosters(Evaluation now, Predicate<String> isExcludedNode) {
        EpochMembers members = epoch.members();
        members.allow(epoch.spec(), now.pods().withoutRestart(isExcludedNode));
        members.chooseHardLease();
        boolean needsRoster = switch (epoch.fuse()) {
            case FORMING, INTACT -> true;
            // When an epoch ends, agents may restart their pods' containers, if their roster allows it. When it
            // ended only because a member completed its work, they get one more roster, which forbids that.
            case BURNT -> members.spared();
            case NONE -> false;
        };
        // A new leader first learns the members from the agents. An epoch is stored in the status before it is sent, so
        // that two leaders cannot each start a part of the group. When the write is slow, and the pods outside the
        // epoch are too few to form another, the epoch is sent without waiting.
        if (needsRoster && epoch.takeover().isDone() && epoch.persisted().maySend(epoch.number(), now.nowNanos())) {
            members.supersedeOtherLeaders(epoch.reports()::of);
            now.pushes().addAll(members.rostersDue(agentStates::isAttached));
        }
    }
}
