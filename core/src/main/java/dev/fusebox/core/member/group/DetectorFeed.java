package dev.fusebox.core.member.group;

import dev.fusebox.core.detect.CounterExchange;
import dev.fusebox.core.detect.DetectorFactory;
import dev.fusebox.core.detect.GossipCounter;
import dev.fusebox.core.detect.GossipTable;
import dev.fusebox.core.detect.HeartbeatPath;
import dev.fusebox.core.detect.PathHeartbeat;
import dev.fusebox.core.fuse.EpochFuse;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.OwnState;
import dev.fusebox.core.member.peer.HeartbeatSchedule;
import dev.fusebox.core.member.peer.Peer;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.message.Message.Gossip;
import dev.fusebox.core.message.Message.PathBeat;
import dev.fusebox.core.message.Message.ProbeQuery;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Feeds the detectors that do not use plain heartbeats: sends pings, path heartbeats or gossip tables once per
 * interval. Passes each reply and each counter increase to the subject's {@link SubjectMonitor}.
 */
public final class DetectorFeed implements CounterExchange.Group {
    /** Limit of pending pings, not reached while subjects reply. On overflow the oldest is dropped. */
    private static final int MAX_PENDING_PINGS = 4_096;

    /**
     * Bits of the gossip session that hold the roster revision. The counter restarts if a group switches back to gossip
     * within one session, and the revision distinguishes the two runs.
     */
    private static final int REVISION_BITS = 20;

    private final EpochFuse fuse;
    private final MembershipView members;
    private final Map<MemberId, SubjectMonitor> monitors;
    private final OwnState self;
    private final PeerConnections peers;
    private final EffectCollector out;
    private final HeartbeatSchedule schedule = new HeartbeatSchedule();

    /** By nonce, the oldest first. */
    private final Map<Long, PendingPing> pendingPings = new LinkedHashMap<>();

    private DetectionSettings applied;
    private DetectorKind kind;
    private Optional<CounterExchange> exchange;

    private record PendingPing(MemberId subject, long askedNanos) {}

    DetectorFeed(
            EpochFuse fuse,
            MembershipView members,
            Map<MemberId, SubjectMonitor> monitors,
            OwnState self,
            PeerConnections peers,
            EffectCollector out,
            long nowNanos) {
        this.fuse = fuse;
        this.members = members;
        this.monitors = monitors;
        this.self = self;
        this.peers = peers;
        this.out = out;
        this.applied = detection();
        this.kind = detection().detector();
        this.exchange = exchange();
        schedule.start(
                nowNanos + (idle() ? 0 : self.random().nextLong(detection().intervalNanos())));
    }

    private Optional<CounterExchange> exchange() {
        return switch (kind) {
            case HEARTBEAT_DEADLINE, PHI_ACCRUAL, CHEN_ESTIMATE, PING -> Optional.empty();
            case HEARTBEAT_PATH -> Optional.of(new HeartbeatPath(self.id(), HeartbeatPath.PATH_LENGTH));
            case GOSSIP_COUNTER -> {
                long revision = fuse.roster().revision() & ((1L << REVISION_BITS) - 1);
                long session = self.session().counter() << REVISION_BITS | revision;
                yield Optional.of(new GossipCounter(self.id(), session, (int) DetectorFactory.threshold(detection())));
            }
        };
    }

    /** Returns whether heartbeats are all that the detector needs. */
    private boolean idle() {
        return DetectorFactory.usesHeartbeats(kind);
    }

    /**
     * Applies the settings of a new revision.
     *
     * @return whether the detection settings changed
     */
    boolean revised() {
        if (applied.equals(detection())) {
            return false;
        }
        applied = detection();
        kind = detection().detector();
        exchange = exchange();
        return true;
    }

    /** Sends the messages that are due. Not called during revalidation, since they would signal a healthy member. */
    void advance(long nowNanos, EarliestDeadline next) {
        if (idle()) {
            return;
        }
        if (schedule.due(detection().intervalNanos(), self.random(), nowNanos)) {
            exchange.ifPresentOrElse(e -> send(e.round(this, self.random())), () -> sendPings(nowNanos));
        }
        next.at(schedule.nextNanos());
    }

    private void send(List<CounterExchange.Send> sends) {
        for (CounterExchange.Send send : sends) {
            peers.send(
                    send.to(),
                    switch (send.payload()) {
                        case PathHeartbeat path -> new PathBeat(fuse.groupEpoch(), path);
                        case GossipTable table -> new Gossip(fuse.groupEpoch(), table);
                    });
        }
    }

    private void sendPings(long nowNanos) {
        pendingPings.values().removeIf(ping -> isOver(ping, nowNanos));
        for (MemberId subject : monitors.keySet()) {
            if (hasStream(subject)) {
                if (pendingPings.size() >= MAX_PENDING_PINGS) {
                    pendingPings.remove(pendingPings.keySet().iterator().next());
                }
                long nonce = self.nonce();
                pendingPings.put(nonce, new PendingPing(subject, nowNanos));
                peers.send(subject, new ProbeQuery(self.id(), subject, nonce, OptionalLong.empty()));
            }
        }
    }

    private boolean isOver(PendingPing ping, long nowNanos) {
        return nowNanos - ping.askedNanos > detection().timeoutNanos();
    }

    /** Processes a reply. Returns whether it answers a pending ping in time. */
    public boolean replied(MemberId subject, ProbeReply reply, long nowNanos) {
        PendingPing ping = pendingPings.get(reply.nonce());
        if (ping == null || !ping.subject.equals(subject)) {
            return false;
        }
        pendingPings.remove(reply.nonce());
        if (isOver(ping, nowNanos)) {
            return false;
        }
        monitor(subject).ifPresent(monitor -> monitor.answered(nowNanos));
        return true;
    }

    /** Processes a path heartbeat or a gossip table from another member. */
    public void received(MemberId from, CounterExchange.Payload payload, long nowNanos) {
        if (exchange.isEmpty()) {
            out.count(MetricCounter.DROPPED_STALE);
            return;
        }
        CounterExchange.Heard result = exchange.get().receive(from, payload, this);
        for (CounterExchange.Fault fault : result.faults()) {
            out.count(
                    switch (fault) {
                        case STALE -> MetricCounter.DROPPED_STALE;
                        case STRANGER -> MetricCounter.DROPPED_STRANGER;
                        case OUT_OF_RANGE -> MetricCounter.DROPPED_OUT_OF_RANGE;
                    });
        }
        result.grown().forEach(member -> monitor(member).ifPresent(monitor -> monitor.grown(nowNanos)));
        if (!fuse.inDoubt()) {
            send(result.onwards());
        }
    }

    private Optional<SubjectMonitor> monitor(MemberId subject) {
        return Optional.ofNullable(monitors.get(subject));
    }

    @Override
    public boolean contains(MemberId member) {
        return members.contains(member);
    }

    @Override
    public Collection<MemberId> reachable() {
        return kind == DetectorKind.GOSSIP_COUNTER
                ? members.others().stream().filter(this::hasStream).toList()
                : members.neighbours();
    }

    private boolean hasStream(MemberId member) {
        return peers.find(member).filter(Peer::greeted).isPresent();
    }

    private DetectionSettings detection() {
        return fuse.roster().detection();
    }
}
