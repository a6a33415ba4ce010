package dev.fusebox.operator.health.epoch;

import static dev.fusebox.operator.health.model.PodUids.uids;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.job.barrier.AwaitedPod;
import dev.fusebox.operator.health.job.barrier.CommandBarrier;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;
import java.util.Set;

/**
 * A preview of a group's next epoch: which pods would be its members if it began now, and which pods hold it up.
 * {@link EpochFormation} builds one in each pass over the group while the group waits. Pure; keeps nothing between
 * evaluations.
 *
 * @param eligibility judges whether a pod's agent and application are fit to take part
 * @param barrier judges whether the job's old processes have ended, and its new ones can start
 * @param ready the pods that pass both checks
 * @param awaited the pods whose old processes may still run, or whose new ones cannot start yet
 */
record NextEpoch(
        GroupSpec spec,
        MemberEligibility eligibility,
        CommandBarrier barrier,
        List<PodFact> ready,
        List<AwaitedPod> awaited) {
    /**
     * The pause between a failure and the next epoch. A failure often takes other members' applications down too, or
     * makes Fusebox restart them. Without the pause, those exits would end the new epoch as well.
     */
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

    /** Returns the ready pods, up to the largest size that a group can have. */
    List<PodFact> members() {
        return ready.stream().limit(GroupSpec.MAX_MEMBERS).toList();
    }

    /**
     * Returns whether the pause after the failure has yet to pass. Under {@code fate: Notify}, Fusebox only tells the
     * other applications of a failure, and restarts none. The pause is then skipped if no further application will go
     * down: each pod's supervisor already waits for the next epoch, or the failure was an unreachable member. The
     * verdict Isolated counts as unreachable too, because a member that is cut off gets it when its own report arrives
     * before those of its peers.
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
