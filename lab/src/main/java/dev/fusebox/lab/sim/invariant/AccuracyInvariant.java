package dev.fusebox.lab.sim.invariant;

import dev.fusebox.core.cut.Quorum;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.overlay.WatchGraph;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.watch.GroundTruth;
import dev.fusebox.lab.sim.watch.Invariant;
import dev.fusebox.lab.sim.watch.MemberNames;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.TimeBounds;
import dev.fusebox.lab.sim.watch.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * No healthy member declares a healthy subject Unreachable while fewer than H of the subject's observers are faulty.
 */
public final class AccuracyInvariant implements Invariant, RunListener {
    private final GroundTruth truth;
    private final TimeBounds bounds;
    private final boolean lossyPair;
    private final Map<Long, Roster> rosters = new HashMap<>();
    private final Map<Long, Set<MemberId>> convicted = new HashMap<>();
    private final Set<Integer> lostState = new HashSet<>();
    private final Set<Integer> started = new HashSet<>();
    private final Map<Integer, Long> latestEpoch = new HashMap<>();
    private final List<Violation> violations = new ArrayList<>();

    /**
     * Creates the invariant. A verdict within the bounds after a fault is attributed to that fault.
     *
     * @param lossyPair whether the group is two members on lossy streams, where a long stall cannot be distinguished
     *     from a crash and no helper exists
     */
    public AccuracyInvariant(GroundTruth truth, TimeBounds bounds, boolean lossyPair) {
        this.truth = truth;
        this.bounds = bounds;
        this.lossyPair = lossyPair;
    }

    @Override
    public String name() {
        return "accuracy";
    }

    @Override
    public List<Violation> violations() {
        return violations;
    }

    @Override
    public void rosterMade(long atNanos, Roster roster) {
        rosters.put(roster.groupEpoch().epoch(), roster);
    }

    @Override
    public void started(long atNanos, int member, Session session) {
        // A restart with counter 1 means that the persisted state was lost: the member knows no epoch.
        if (!started.add(member) && session.counter() == 1) {
            lostState.add(member);
        }
    }

    @Override
    public void onNotice(long atNanos, int member, Session session, Notice notice) {
        if (notice instanceof Notice.RosterAcknowledged acknowledged) {
            lostState.remove(member);
            latestEpoch.merge(member, acknowledged.groupEpoch().epoch(), Math::max);
        }
        if (!(notice instanceof Notice.MemberFailed failed) || failed.verdict().kind() != VerdictKind.UNREACHABLE) {
            return;
        }
        MemberId subject = failed.verdict().subject();
        long epoch = failed.groupEpoch().epoch();
        Roster roster = rosters.get(epoch);
        Set<MemberId> before = convicted.computeIfAbsent(epoch, e -> new HashSet<>());
        // A subject that is in a later epoch, or has lost its persisted state, is rightly silent in this epoch.
        boolean there = !lostState.contains(MemberNames.number(subject))
                && latestEpoch.getOrDefault(MemberNames.number(subject), 0L) <= epoch;
        boolean bothHealthy = there && healthy(member, atNanos) && healthy(MemberNames.number(subject), atNanos);
        if (roster != null && bothHealthy && !lossyPair && !excused(roster, before, subject, atNanos)) {
            violations.add(new Violation(
                    name(),
                    atNanos,
                    "%s, healthy, called %s Unreachable, which is healthy, in epoch %d with %d of %d votes"
                            .formatted(MemberNames.name(member), subject, epoch, failed.votes(), failed.observers())));
        }
        before.add(subject);
    }

    /**
     * Returns whether H of the subject's observers are faulty, in the full watch graph or in the graph of the members
     * without a verdict.
     */
    private boolean excused(Roster roster, Set<MemberId> before, MemberId subject, long atNanos) {
        WatchGraph everyone = WatchGraph.of(roster);
        Map<MemberId, String> nodes = new HashMap<>();
        roster.members().forEach((RosterMember m) -> nodes.put(m.id(), m.node()));
        return enoughFaulty(subject, everyone.observersOf(subject), nodes, atNanos)
                || enoughFaulty(
                        subject,
                        everyone.among(m -> m.equals(subject) || !before.contains(m))
                                .observersOf(subject),
                        nodes,
                        atNanos);
    }

    /** Returns whether a quorum of the observers is faulty. One with a bad link to the subject counts as faulty. */
    private boolean enoughFaulty(MemberId subject, Set<MemberId> observers, Map<MemberId, String> nodes, long atNanos) {
        Quorum quorum = Quorum.of(observers, nodes);
        List<MemberId> faulty = observers.stream()
                .filter(o -> !healthy(MemberNames.number(o), atNanos)
                        || truth.badLink(
                                MemberNames.number(o), MemberNames.number(subject), atNanos - bounds.promiseNanos()))
                .toList();
        int high = quorum.size() == 1 ? 1 : quorum.high();
        return quorum.count(faulty, nodes) >= high;
    }

    private boolean healthy(int member, long atNanos) {
        return !truth.faulty(member, atNanos, bounds.promiseNanos());
    }
}
