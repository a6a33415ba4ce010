package dev.fusebox.core.member.group;

import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Gets a roster acknowledged. Advertises the epoch to members that are behind, announces joins to neighbours, and
 * reports each member once that has not joined within the grace period. Never votes. Not thread-safe.
 */
final class JoinTracker {
    private static final long ADVERTISE_PERIOD_NANOS = Nanos.ofMillis(500);

    /**
     * After this long, advertisements slow down: the missing members have not started, and will advertise their own
     * epochs when they do.
     */
    private static final long SLOW_AFTER_NANOS = Nanos.ofMillis(10_000);

    private static final long SLOW_PERIOD_NANOS = Nanos.ofMillis(5_000);

    /** Joins are collected for this long before they are announced. */
    private static final long JOIN_BATCH_NANOS = Nanos.ofMillis(100);

    private final MembershipView members;
    private final EffectCollector out;
    private final GroupCallbacks host;
    private final Set<MemberId> reportedMissing = new HashSet<>();
    private long revisedNanos;
    private long advertiseAtNanos;
    private long announceAtNanos = Nanos.NEVER;

    /** Creates the tracker for a new epoch. */
    JoinTracker(MembershipView members, EffectCollector out, GroupCallbacks host, long nowNanos) {
        this.members = members;
        this.out = out;
        this.host = host;
        revised(nowNanos);
    }

    void revised(long nowNanos) {
        revisedNanos = nowNanos;
        advertiseAtNanos = nowNanos;
    }

    /** Schedules the announcement of a join. */
    void onJoin(long nowNanos) {
        announceAtNanos = Math.min(announceAtNanos, nowNanos + JOIN_BATCH_NANOS);
    }

    void advance(long nowNanos, EarliestDeadline next) {
        if (nowNanos >= announceAtNanos) {
            announceAtNanos = Nanos.NEVER;
            members.neighbours().forEach(other -> host.advertise(other, false, 0, nowNanos));
        }
        next.at(announceAtNanos);
        List<MemberId> behind = members.behind();
        if (behind.isEmpty()) {
            return;
        }
        if (nowNanos >= advertiseAtNanos) {
            boolean slow = nowNanos - revisedNanos >= SLOW_AFTER_NANOS;
            advertiseAtNanos = nowNanos + (slow ? SLOW_PERIOD_NANOS : ADVERTISE_PERIOD_NANOS);
            (members.isMesh() ? behind : members.contacts()).forEach(other -> host.advertise(other, true, 0, nowNanos));
        }
        next.at(advertiseAtNanos);
        publishMissing(nowNanos, next);
    }

    private void publishMissing(long nowNanos, EarliestDeadline next) {
        long graceNanos = members.roster().detection().startupGraceNanos();
        for (MemberId other : members.absent()) {
            long endsNanos = members.sinceNanos(other) + graceNanos;
            if (nowNanos < endsNanos) {
                next.at(endsNanos);
            } else if (reportedMissing.add(other)) {
                out.publish(new Notice.MemberMissing(members.roster().groupEpoch(), other));
            }
        }
    }
}
