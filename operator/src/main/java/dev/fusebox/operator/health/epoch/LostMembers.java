package dev.fusebox.operator.health.epoch;

import static dev.fusebox.operator.health.model.PodUids.uids;

import dev.fusebox.operator.health.suspicion.MissingMember;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the lost members to remove from a forming epoch's first revision, so that it no longer waits for them. They join
 * a later revision when they are back.
 */
final class LostMembers {
    private LostMembers() {}

    /** Returns their UIDs; none if fewer than {@code minMembers} would remain. */
    static Set<String> of(
            EpochMembers members,
            Set<String> leaving,
            List<MissingMember> missing,
            MemberEligibility readiness,
            int minMembers) {
        Set<String> missed = missing.stream().map(MissingMember::uid).collect(Collectors.toSet());
        Set<String> lost = uids(members.uids(), uid -> readiness.isLost(uid, missed.contains(uid)));
        Set<String> there = uids(members.uids(), uid -> !leaving.contains(uid) && !lost.contains(uid));
        return there.size() >= minMembers ? uids(members.firstMembers(), lost::contains) : Set.of();
    }
}
