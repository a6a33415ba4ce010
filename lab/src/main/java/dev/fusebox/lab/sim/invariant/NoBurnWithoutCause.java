package dev.fusebox.lab.sim.invariant;

import dev.fusebox.core.member.Notice;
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
import java.util.List;
import java.util.Map;

/** A burn needs a cause since shortly before the epoch began: a fault, a signal, or loss above 40 %. */
public final class NoBurnWithoutCause implements Invariant, RunListener {
    private final GroundTruth truth;
    private final TimeBounds bounds;
    private final Map<Long, Long> madeNanos = new HashMap<>();
    private final Map<Long, Roster> rosters = new HashMap<>();
    private final List<Violation> violations = new ArrayList<>();

    /** Creates the invariant. A burn within the bounds after a fault is attributed to that fault. */
    public NoBurnWithoutCause(GroundTruth truth, TimeBounds bounds) {
        this.truth = truth;
        this.bounds = bounds;
    }

    @Override
    public String name() {
        return "noBurnWithoutCause";
    }

    @Override
    public List<Violation> violations() {
        return violations;
    }

    @Override
    public void rosterMade(long atNanos, Roster roster) {
        madeNanos.putIfAbsent(roster.groupEpoch().epoch(), atNanos);
        rosters.put(roster.groupEpoch().epoch(), roster);
    }

    @Override
    public void onNotice(long atNanos, int member, Session session, Notice notice) {
        if (!(notice instanceof Notice.FuseBurnt burnt)) {
            return;
        }
        long epoch = burnt.groupEpoch().epoch();
        long since = madeNanos.getOrDefault(epoch, 0L) - bounds.promiseNanos();
        Roster roster = rosters.get(epoch);
        boolean caused = truth.causeSince(since)
                || (roster != null
                        && roster.members().stream()
                                .map(RosterMember::id)
                                .anyMatch(m -> truth.faulty(MemberNames.number(m), since, 0)));
        if (!caused) {
            violations.add(new Violation(
                    name(),
                    atNanos,
                    "%s was told that epoch %d burnt (%s %s %s), and nothing was wrong"
                            .formatted(
                                    MemberNames.name(member),
                                    epoch,
                                    burnt.cause().kind(),
                                    burnt.cause().subjects(),
                                    burnt.cause().detail())));
        }
    }
}
