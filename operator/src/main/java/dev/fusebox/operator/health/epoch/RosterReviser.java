package dev.fusebox.operator.health.epoch;

import static dev.fusebox.operator.health.model.PodUids.uids;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.job.barrier.CommandBarrier;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.suspicion.MissingMember;
import dev.fusebox.proto.v1.Fate;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Adds and removes the members of a group's running epoch as its pods come and go. Each change of the roster is a
 * revision.
 *
 * <p>An epoch is forming until its first members, those with which it began, have all connected to each other. When it
 * loses one that it needs in that time, this class gives it up, so that the group begins a new epoch.
 *
 * @param barrier knows whether a pod's supervisor waits for the epoch, or may have started its command
 */
public record RosterReviser(CurrentEpoch epoch, CommandBarrier barrier) {
    /**
     * Gives up a forming epoch that cannot start with its first members, in three cases. Fewer than {@code minMembers}
     * of them remain. Or one that leaves may already have started its command: a member's number in the job is its
     * place among the first members, so another could take the same number while that command runs. Or one has lost its
     * supervisor, as in a restart of its pod: all commands must start together, and only a new epoch waits for that
     * supervisor.
     *
     * <p>When any member reports that the epoch has formed, it goes on, and the agents decide whether the loss is a
     * failure.
     *
     * @param missing the members that have never answered their peers
     */
    public void giveUpIfIncomplete(Evaluation now, List<MissingMember> missing) {
        EpochMembers members = epoch.members();
        if (epoch.phase() != GroupPhase.FORMING || members.uids().stream().anyMatch(epoch.reports()::hasFormed)) {
            return;
        }
        List<String> first = members.firstMembers();
        Set<String> gone = uids(first, leaving(now, missing)::contains);
        boolean tooFew = first.size() - gone.size() < now.pods().minMembers();
        boolean started = gone.stream().anyMatch(barrier.fence()::mayHaveStarted);
        if (tooFew || started || barrier.expectsAnyOf(first, now.pods())) {
            epoch.giveUp();
        }
    }

    /**
     * Lets pods join and leave. Gives up an epoch that has no member left who could report its end.
     *
     * @param missing the members that have never answered their peers
     */
    public void revise(Evaluation now, List<MissingMember> missing) {
        if (!epoch.phase().hasEpoch()) {
            return;
        }
        EpochMembers members = epoch.members();
        MemberEligibility eligibility = epoch.eligibility(now.nowNanos());
        List<PodFact> joining = now.candidates().stream()
                .filter(pod -> members.contains(pod.uid()) || eligibility.mayJoin(pod))
                .map(epoch.takeover()::asMembersKnowIt)
                .toList();
        members.revise(joining, leaving(now, missing));
        if (members.isEmpty() || hasOnlyNewcomers(now)) {
            epoch.giveUp();
        }
    }

    /**
     * Returns whether the operator hears only new pods whose commands wait, and the others are too few to work. No
     * member is then left that could report the burn.
     */
    private boolean hasOnlyNewcomers(Evaluation now) {
        if (epoch.fuse() != Fuse.INTACT || epoch.spec().fate() == Fate.NONE) {
            return false;
        }
        Predicate<PodFact> isHeard = pod -> epoch.reports().agentStates().isAttached(pod.uid());
        List<PodFact> pods = now.candidates();
        return pods.stream()
                        .filter(isHeard)
                        .allMatch(
                                pod -> barrier.isWaiting(pod) && epoch.members().hasJoinedLate(pod.uid()))
                && pods.stream().anyMatch(isHeard)
                && pods.stream().filter(isHeard.negate()).count() < now.pods().minMembers();
    }

    /**
     * Returns the members to drop: their pods have ended or are no longer selected, or they are lost while the epoch
     * forms. A member is lost when its peers cannot reach it, or its agent disconnected before it took part. A
     * terminating member stays while the job needs it and its command still runs, so that it can save a checkpoint.
     */
    private Set<String> leaving(Evaluation now, List<MissingMember> missing) {
        GroupSpec spec = epoch.spec();
        EpochMembers members = epoch.members();
        Set<String> leaving = uids(
                members.uids(),
                uid -> !GroupPods.stays(now.byUid().get(uid), spec)
                        && !epoch.ended().isSaving(uid));
        if (epoch.fuse() == Fuse.FORMING) {
            MemberEligibility eligibility = epoch.eligibility(now.nowNanos());
            List<String> missed = missing.stream().map(MissingMember::uid).toList();
            Set<String> lost = uids(members.uids(), uid -> eligibility.isLost(uid, missed.contains(uid)));
            Set<String> remaining = uids(members.uids(), uid -> !leaving.contains(uid) && !lost.contains(uid));
            // When enough members remain, a forming epoch stops waiting for the lost ones. They join a later revision
            // when they are back.
            if (remaining.size() >= now.pods().minMembers()) {
                leaving.addAll(uids(members.firstMembers(), lost::contains));
            }
        }
        return leaving;
    }
}
