package dev.fusebox.lab.sim.invariant;

import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.watch.GroundTruth;
import dev.fusebox.lab.sim.watch.Invariant;
import dev.fusebox.lab.sim.watch.MemberNames;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.TimeBounds;
import dev.fusebox.lab.sim.watch.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The FUSE guarantee: if any live member is notified, every live member that acknowledged the epoch is notified within
 * the bound B.
 *
 * <p>For a frozen member, B counts from when it resumes; for a later session, from its acknowledgement. A member that
 * stops in between is exempt. For a CPU-starved member, the arrival of the input that causes the notification counts,
 * not the time at which the input is processed.
 */
public final class NotificationGuarantee implements Invariant, RunListener {
    private final GroundTruth truth;
    private final TimeBounds bounds;
    private final Map<Long, Epoch> epochs = new TreeMap<>();
    private final List<Violation> violations = new ArrayList<>();
    private final Map<Integer, Long> resumed = new TreeMap<>();
    private int expected;
    private int notified;
    private int liveNotTold;

    private static final class Epoch {
        long firstNotifiedNanos = Long.MAX_VALUE;
        final Map<Integer, Long> acknowledged = new TreeMap<>();
        final Set<Integer> founders = new TreeSet<>();
        final Set<Integer> intact = new TreeSet<>();
        final Map<Integer, Long> notified = new TreeMap<>();
        final Map<Integer, Long> waited = new TreeMap<>();
        final Map<Integer, Long> resumedBefore = new TreeMap<>();
    }

    /** Creates the invariant with the given time bounds. */
    public NotificationGuarantee(GroundTruth truth, TimeBounds bounds) {
        this.truth = truth;
        this.bounds = bounds;
    }

    @Override
    public String name() {
        return "promise";
    }

    @Override
    public List<Violation> violations() {
        return violations;
    }

    /** Returns the number of members that had to be notified, summed over all burns. */
    public int expected() {
        return expected;
    }

    /** Returns the number of members that were notified, summed over all burns. */
    public int notified() {
        return notified;
    }

    /** Returns the number of members that were notified too late or never. */
    public int liveNotTold() {
        return liveNotTold;
    }

    @Override
    public void rosterMade(long atNanos, Roster roster) {
        Epoch epoch = epochs.computeIfAbsent(roster.groupEpoch().epoch(), e -> new Epoch());
        roster.members().stream()
                .filter(m -> m.joinedRevision() == 1)
                .forEach(m -> epoch.founders.add(MemberNames.number(m.id())));
    }

    @Override
    public void onNotice(long atNanos, int member, Session session, Notice notice) {
        Epoch epoch = epochs.computeIfAbsent(notice.groupEpoch().epoch(), e -> new Epoch());
        if (notice instanceof Notice.RosterAcknowledged) {
            epoch.acknowledged.putIfAbsent(member, atNanos);
        } else if (notice instanceof Notice.FuseIntact) {
            epoch.intact.add(member);
        } else if (notice instanceof Notice.FuseBurnt) {
            epoch.firstNotifiedNanos = Math.min(epoch.firstNotifiedNanos, atNanos);
            if (epoch.notified.putIfAbsent(member, atNanos) == null) {
                epoch.waited.put(member, truth.behindNanos(member));
                epoch.resumedBefore.put(member, resumed.getOrDefault(member, 0L));
            }
        }
    }

    @Override
    public void resumed(long atNanos, int member) {
        resumed.put(member, atNanos);
    }

    @Override
    public void stopped(long atNanos, int member) {
        epochs.values().forEach(e -> {
            if (!e.notified.containsKey(member)) {
                e.acknowledged.remove(member);
                e.intact.remove(member);
            }
        });
    }

    @Override
    public void onEnd(long atNanos) {
        epochs.forEach((number, epoch) -> {
            if (epoch.firstNotifiedNanos < Long.MAX_VALUE) {
                epoch.acknowledged.forEach((member, since) -> check(number, epoch, member, since, atNanos));
            }
        });
    }

    private void check(long number, Epoch epoch, int member, long acknowledgedNanos, long endNanos) {
        long from = Math.max(epoch.firstNotifiedNanos, acknowledgedNanos);
        Long notifiedAt = epoch.notified.get(member);
        Map<Integer, Long> resumedAt = notifiedAt == null ? resumed : epoch.resumedBefore;
        from = Math.max(from, resumedAt.getOrDefault(member, 0L));
        long deadline = from + bounds.promiseNanos();
        if (!epoch.intact.contains(member)) {
            // The member's fuse never left Forming. A founder learns of the burn once its streams are open. An
            // unreachable joiner has no deadline, because it never reported the epoch as intact.
            deadline = epoch.founders.contains(member)
                    ? Math.max(deadline, acknowledgedNanos + TimeBounds.FORM_NANOS)
                    : Long.MAX_VALUE;
        }
        if (excusedByFault(epoch, member, from, deadline)) {
            return;
        }
        if (notifiedAt != null) {
            expected++;
            notified++;
            if (notifiedAt - epoch.waited.getOrDefault(member, 0L) > deadline) {
                liveNotTold++;
                violation(deadline, number, member, "was told only after %.3f s".formatted((notifiedAt - from) / 1e9));
            }
        } else if (truth.live(member) && deadline < endNanos - truth.behindNanos(member)) {
            expected++;
            liveNotTold++;
            violation(deadline, number, member, "was never told");
        }
    }

    /**
     * Returns whether a fault exempts the member. A member that is cut off from all notified members must burn its own
     * fuse, unless it was still forming or all of those members have stopped.
     */
    private boolean excusedByFault(Epoch epoch, int member, long from, long deadline) {
        boolean allNotifiedStopped = epoch.notified.entrySet().stream()
                .filter(t -> t.getValue() <= deadline)
                .allMatch(t -> !truth.live(t.getKey()) && truth.sinceNanos(t.getKey()) <= deadline);
        return truth.faulty(member, deadline, deadline - from)
                && (allNotifiedStopped || !epoch.intact.contains(member));
    }

    private void violation(long atNanos, long epoch, int member, String what) {
        violations.add(new Violation(
                name(),
                atNanos,
                "%s %s that epoch %d burnt, B is %.3f s"
                        .formatted(MemberNames.name(member), what, epoch, bounds.promiseNanos() / 1e9)));
    }
}
