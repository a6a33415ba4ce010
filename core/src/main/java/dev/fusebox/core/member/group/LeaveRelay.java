package dev.fusebox.core.member.group;

import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.message.Message.LeaveTable;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Spreads the {@link LeaveCounts} through a group that is no full mesh. When a count rises, the whole table goes to all
 * contacts. It replaces the one that a link still holds, so the messages and queues of a member do not grow with the
 * number of members that leave at once. Not thread-safe.
 */
final class LeaveRelay {
    /** Minimum time between two tables to all contacts. This member's own leave or return is sent at once. */
    private static final long BATCH_NANOS = Nanos.ofMillis(100);

    /**
     * The relay is active for this long after a count rose: enough for a table to cross the group, and for the members
     * that stay to connect to their new neighbours.
     */
    private static final long ACTIVE_NANOS = Nanos.ofMillis(400);

    private final MemberId self;
    private final MembershipView members;
    private final LeaveCounts counts;
    private final PeerConnections peers;

    /** The revision that each peer advertised last. */
    private final Map<MemberId, Long> revisions = new HashMap<>();

    /** The current table; empty after a change, until it is needed. */
    private Optional<LeaveTable> table = Optional.empty();

    /** Whether the epoch has ever been too large for a full mesh. Leaves may be under way when it shrinks. */
    private boolean enabled;

    private long sendAtNanos = Nanos.NEVER;
    private long sentNanos = Long.MIN_VALUE / 2;
    private long activeUntilNanos = Nanos.NEVER;

    LeaveRelay(MemberId self, MembershipView members, LeaveCounts counts, PeerConnections peers) {
        this.self = self;
        this.members = members;
        this.counts = counts;
        this.peers = peers;
        this.enabled = !members.isMesh();
    }

    void revised() {
        enabled |= !members.isMesh();
        table = Optional.empty();
        revisions.keySet().removeIf(peer -> !members.contains(peer));
    }

    /** Merges a peer's table, and returns the members whose count rose. */
    List<MemberId> merge(LeaveTable received, long nowNanos) {
        List<MemberId> risen = enabled ? counts.merge(received) : List.of();
        if (!risen.isEmpty()) {
            onRise(sentNanos + BATCH_NANOS, nowNanos);
        }
        return risen;
    }

    /** Sends the table again to a peer with a new roster, because the peer has ignored the members it did not know. */
    void onAdvertised(MemberId peer, long revision, long nowNanos) {
        if (enabled && !Long.valueOf(revision).equals(revisions.put(peer, revision))) {
            sendTo(peer, nowNanos);
        }
    }

    /** Sends the table to the peer, unless no member has ever left. */
    void sendTo(MemberId peer, long nowNanos) {
        if (table.isEmpty()) {
            table = Optional.of(counts.table());
        }
        if (!table.get().entries().isEmpty() && members.contains(peer)) {
            peers.sendReliably(peer, table.get(), nowNanos);
        }
    }

    /** Returns whether a count rose so recently that more leaves may be under way. */
    boolean isActive() {
        return activeUntilNanos != Nanos.NEVER;
    }

    void advance(long nowNanos, EarliestDeadline next) {
        if (enabled && counts.stateOwn(self, members.hasOwnLeave())) {
            onRise(nowNanos, nowNanos);
        }
        if (nowNanos >= sendAtNanos) {
            sendAtNanos = Nanos.NEVER;
            sentNanos = nowNanos;
            members.contacts().forEach(peer -> sendTo(peer, nowNanos));
        }
        if (nowNanos >= activeUntilNanos) {
            activeUntilNanos = Nanos.NEVER;
        }
        next.at(sendAtNanos);
        next.at(activeUntilNanos);
    }

    private void onRise(long dueNanos, long nowNanos) {
        table = Optional.empty();
        sendAtNanos = Math.min(sendAtNanos, dueNanos);
        activeUntilNanos = nowNanos + ACTIVE_NANOS;
    }
}
