package dev.fusebox.core.member.peer;

import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.OwnState;
import dev.fusebox.core.message.Message.Heartbeat;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Sends this member's heartbeats: to each observer at the shortest interval of the groups they share. */
public final class HeartbeatSender {
    private final OwnState self;
    private final PeerConnections peers;
    private final FuseTable fuseTable;
    private final EffectCollector out;
    private List<HeartbeatTarget> targets = List.of();

    private record HeartbeatTarget(Peer observer, long intervalNanos) {}

    public HeartbeatSender(OwnState self, PeerConnections peers, FuseTable fuseTable, EffectCollector out) {
        this.self = self;
        this.peers = peers;
        this.fuseTable = fuseTable;
        this.out = out;
    }

    /** Sets this member's observers and the heartbeat interval of each. */
    public void reschedule(Map<MemberId, Long> intervals, long nowNanos) {
        long firstNanos = nowNanos;
        List<HeartbeatTarget> rescheduled = new ArrayList<>();
        for (Peer peer : peers.all()) {
            Long interval = intervals.get(peer.id);
            if (interval == null) {
                peer.heartbeats.start(Nanos.NEVER);
                continue;
            }
            if (peer.heartbeats.exceeds(interval, nowNanos)) {
                firstNanos = firstNanos == nowNanos ? nowNanos + self.random().nextLong(interval) : firstNanos;
                peer.heartbeats.start(firstNanos);
            }
            rescheduled.add(new HeartbeatTarget(peer, interval));
        }
        targets = rescheduled;
    }

    /**
     * Sends the heartbeats that are due. Skips observers that share an epoch under revalidation, since a heartbeat
     * would imply that the epoch is valid.
     *
     * @param lagScore how starved of CPU this process is, 0 to 8
     */
    public void advance(int lagScore, long nowNanos, EarliestDeadline next) {
        for (HeartbeatTarget target : targets) {
            Peer observer = target.observer;
            if (fuseTable.inDoubtWith(observer.id)) {
                continue;
            }
            if (observer.heartbeats.due(target.intervalNanos, self.random(), nowNanos) && observer.greeted()) {
                long sequence = peers.nextHeartbeat(observer);
                out.count(MetricCounter.HEARTBEATS_SENT);
                peers.send(
                        observer.id,
                        new Heartbeat(
                                sequence,
                                self.incarnation(),
                                lagScore,
                                self.failure().isPresent(),
                                fuseTable.digestFor(observer.id)));
            }
            next.at(observer.heartbeats.nextNanos());
        }
    }
}
