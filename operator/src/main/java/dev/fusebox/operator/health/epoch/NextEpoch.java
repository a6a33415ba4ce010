package dev.fusebox.operator.health.epoch;

import static dev.fusebox.operator.health.model.PodUids.uids;

import dev.fusebox.operator.health.barrier.AwaitedPod;
import dev.fusebox.operator.health.barrier.CommandBarrier;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;
import java.util.Set;

/**
 * The members that a group's next epoch would have now, and whether it may begin with them. Pure; keeps nothing between
 * evaluations.
 *
 * @param ready the pods that may be in its first revision
 * @param awaited the pods that the barrier waits for
 */
record NextEpoch(
        GroupSpec spec,
        MemberEligibility eligibility,
        CommandBarrier barrier,
        List<PodFact> ready,
        List<AwaitedPod> awaited) {
    /** Delay between a burn and the next epoch, in which other applications fail too, or the fate restarts them. */
    static final long REFORM_DELAY_NANOS = 1_000_000_000L;

    static NextEpoch of(GroupSpec spec, GroupPods pods, MemberEligibility eligibility, CommandBarrier barrier) {
        List<PodFact> eligible =
                pods.candidates().stream().filter(eligibility::mayForm).toList();
        return new NextEpoch(
                spec,
                eligibility,
                barrier,
                eligible.stream().filter(barrier::admits).toList(),
                barrier.awaited(eligible, pods.minMembers()));
    }

    Set<String> readyUids() {
        return uids(ready);
    }

    List<PodFact> members() {
        return ready.stream().limit(GroupSpec.MAX_MEMBERS).toList();
    }

    /**
     * Returns whether the delay after the burn has yet to pass. Under fate Notify there is none if every member's
     * supervisor waits, or if a member is unreachable: then no further application goes down. Such a member's case is
     * Isolated if its own report came first.
     */
    boolean isTooSoon() {
        boolean unreachable = eligibility.cases().stream()
                .filter(c -> c.epoch() == eligibility.epoch())
                .anyMatch(c -> c.is(VerdictKind.UNREACHABLE) || c.is(VerdictKind.ISOLATED));
        boolean skipped =
                spec.fate() == Fate.NOTIFY && (unreachable || ready.stream().allMatch(barrier::isWaiting));
        return !skipped && eligibility.nowNanos() - eligibility.burntNanos() < REFORM_DELAY_NANOS;
    }
}
