package dev.fusebox.core.hang;

import dev.fusebox.core.roster.MemberId;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * The members that a paused job waits for. A wrong name is worse than none, so each rule needs a minority that stands
 * out.
 *
 * @param members empty if the evidence points at no member
 * @param clear false if a pause in which all members compute can look the same
 */
record Blockers(List<TimedActivity> members, boolean clear) {
    static final Blockers NONE = new Blockers(List.of(), false);

    /** Covers the kernel's clock tick and the error of comparing two members' times. */
    private static final long CLOCK_MARGIN_MILLIS = 15;
    /** Covers the spread with which busy members leave a collective operation. */
    private static final long ORDER_MARGIN_MILLIS = 75;

    /**
     * Applies the rules, strongest first.
     *
     * @param idle the reports of the members that take part in the job
     * @param complete whether all members report; otherwise the hung one may be unseen
     */
    static Blockers among(List<TimedActivity> idle, boolean complete) {
        List<TimedActivity> behind = behind(idle);
        List<TimedActivity> blocking = where(idle, m -> m.activity().role() == Activity.Role.BLOCKS);
        List<TimedActivity> tied = where(idle, m -> m.activity().role() == Activity.Role.TIED);
        if (!behind.isEmpty() && isFew(behind.size(), idle)) {
            List<TimedActivity> both = where(behind, m -> m.activity().role() == Activity.Role.BLOCKS);
            return new Blockers(both.isEmpty() ? behind : both, true);
        }
        if (!isFew(blocking.size() + tied.size(), idle)) {
            return NONE;
        }
        if (blocking.size() == 1) {
            return new Blockers(blocking, othersWentOn(blocking.get(0), idle));
        }
        if (!complete) {
            return NONE;
        }
        // A client that got its answer at once, and never asked again.
        if (blocking.isEmpty() && tied.size() == 1 && othersWentOn(tied.get(0), idle)) {
            return new Blockers(tied, true);
        }
        // A member that stopped in the middle of an exchange. A server may leave data unread while it waits for a
        // client.
        List<TimedActivity> unread =
                where(blocking.isEmpty() ? idle : blocking, m -> m.activity().unread());
        if (unread.size() == 1 && tied.isEmpty()) {
            return new Blockers(unread, true);
        }
        return byOrder(blocking, idle);
    }

    /** Names the members that fell silent well before all others, and got data afterwards. */
    private static Blockers byOrder(List<TimedActivity> blocking, List<TimedActivity> idle) {
        List<TimedActivity> sorted = idle.stream()
                .sorted(Comparator.comparingLong(TimedActivity::sentMillis))
                .toList();
        List<TimedActivity> first = sorted.subList(0, Math.max(1, blocking.size()));
        boolean standsOut = first.containsAll(blocking)
                && sorted.get(first.size()).sentMillis() - first.getLast().sentMillis() >= ORDER_MARGIN_MILLIS
                && first.stream().allMatch(m -> m.progressMillis() - m.sentMillis() >= ORDER_MARGIN_MILLIS);
        return standsOut ? new Blockers(where(idle, first::contains), false) : NONE;
    }

    /** Returns the members with the lowest step; none unless all report steps of the same pass over the data. */
    private static List<TimedActivity> behind(List<TimedActivity> idle) {
        long lowest = idle.stream()
                .mapToLong(m -> m.activity().step().orElse(-1))
                .min()
                .orElse(-1);
        List<TimedActivity> behind = where(idle, m -> m.activity().step().equals(OptionalLong.of(lowest)));
        long spread = idle.stream()
                        .mapToLong(m -> m.activity().step().orElse(0))
                        .max()
                        .orElse(0)
                - lowest;
        // A member whose counter has just started again is ahead of one at the end of the previous pass.
        boolean mayBeAhead = behind.stream()
                .mapToLong(m -> m.activity().stepBeforeReset())
                .anyMatch(last -> last > 0 && 2 * spread >= last);
        return mayBeAhead ? List.of() : behind;
    }

    private static boolean othersWentOn(TimedActivity member, List<TimedActivity> idle) {
        return idle.stream().anyMatch(other -> other.sentMillis() - member.sentMillis() >= CLOCK_MARGIN_MILLIS);
    }

    private static boolean isFew(int count, List<TimedActivity> idle) {
        return 2 * count <= idle.size() && count <= Hang.MAX_MEMBERS;
    }

    private static List<TimedActivity> where(List<TimedActivity> members, Predicate<TimedActivity> condition) {
        return members.stream().filter(condition).toList();
    }

    List<MemberId> ids() {
        return members.stream().map(TimedActivity::member).toList();
    }
}
