package dev.fusebox.operator.health.epoch;

import static dev.fusebox.operator.health.model.PodUids.uids;

import dev.fusebox.operator.health.barrier.CommandBarrier;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.suspicion.MissingMember;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import java.util.List;
import java.util.Set;

/** Keeps the roster of an epoch that is under way in line with the pods. */
public record RosterReviser(CurrentEpoch epoch, CommandBarrier barrier) {
    /**
     * Gives up a forming epoch that loses a member of its first revision, if fewer than minMembers would remain, or if
     * that member may have started its command or has lost its supervisor. An epoch that has formed anywhere goes on.
     *
     * @param missing the members that were missing at the last evaluation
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
     * Lets pods join and leave. Gives up an epoch that has no member left.
     *
     * @param missing the members that were missing at the last evaluation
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
        if (members.isEmpty()) {
            epoch.giveUp();
        }
    }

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
            Set<String> there = uids(members.uids(), uid -> !leaving.contains(uid) && !lost.contains(uid));
            // The epoch stops waiting for lost members if enough remain. They join a later revision when they are back.
            if (there.size() >= now.pods().minMembers()) {
                leaving.addAll(uids(members.firstMembers(), lost::contains));
            }
        }
        return leaving;
    }
}
