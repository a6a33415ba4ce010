package dev.fusebox.core.member;

import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.member.group.GroupProtocol;
import dev.fusebox.core.member.group.GroupRegistry;
import dev.fusebox.core.member.group.HangProtocols;
import dev.fusebox.core.member.group.LeaveTracker;
import dev.fusebox.core.member.peer.IndirectProbes;
import dev.fusebox.core.member.peer.Peer;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.member.peer.PeerHandshake;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.Message.Ack;
import dev.fusebox.core.message.Message.Burn;
import dev.fusebox.core.message.Message.EpochList;
import dev.fusebox.core.message.Message.Gossip;
import dev.fusebox.core.message.Message.Heartbeat;
import dev.fusebox.core.message.Message.Hello;
import dev.fusebox.core.message.Message.HelpRequest;
import dev.fusebox.core.message.Message.HelpResult;
import dev.fusebox.core.message.Message.Leave;
import dev.fusebox.core.message.Message.PathBeat;
import dev.fusebox.core.message.Message.ProbeQuery;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.message.Message.Reliable;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Validates messages from peers, counts the rejected ones, and dispatches the rest. */
final class MessageReceiver {
    /** Probes from unknown members answered per second: enough for one member's observers in two epochs. */
    static final int MAX_STRANGERS = 32;

    private static final long STRANGERS_PERIOD_NANOS = Nanos.ofMillis(1_000);

    private final OwnState self;
    private final PeerConnections peers;
    private final PeerHandshake handshake;
    private final GroupRegistry groups;
    private final HangProtocols hangs;
    private final FuseTable fuseTable;
    private final IndirectProbes indirectProbes;
    private final EffectCollector out;
    private long strangersSinceNanos;
    private int strangersAnswered;

    MessageReceiver(
            OwnState self,
            PeerConnections peers,
            GroupRegistry groups,
            HangProtocols hangs,
            FuseTable fuseTable,
            IndirectProbes indirectProbes,
            EffectCollector out) {
        this.self = self;
        this.peers = peers;
        this.handshake = new PeerHandshake(self.id(), peers, out);
        this.groups = groups;
        this.hangs = hangs;
        this.fuseTable = fuseTable;
        this.indirectProbes = indirectProbes;
        this.out = out;
    }

    /** Handles a message at that loop time, which is {@code atNanos} on the monotonic clock. */
    void received(MemberId from, Message message, long nowNanos, long atNanos) {
        Optional<Peer> known = peers.find(from);
        if (known.isEmpty()) {
            out.count(MetricCounter.DROPPED_STRANGER);
            return;
        }
        Peer peer = known.get();
        if (message instanceof Hello hello) {
            hello(peer, hello, nowNanos);
            return;
        }
        if (!peer.greeted()) {
            out.count(MetricCounter.DROPPED_STALE);
            return;
        }
        peers.onContact(peer, nowNanos);
        groups.onContact(from, nowNanos);
        switch (message) {
            case Hello hello -> {}
            case Heartbeat heartbeat -> heartbeat(peer, heartbeat, nowNanos);
            case EpochList list -> epochList(peer, list, nowNanos);
            case Evidence evidence -> evidence(peer, evidence, nowNanos);
            case Reliable reliable -> reliable(peer, reliable, nowNanos);
            case Ack ack -> peers.acknowledged(peer, ack.sequence(), nowNanos);
            case ProbeQuery query -> {
                if (query.subject().equals(self.id())) {
                    peers.send(from, self.answer(query, List.of()));
                }
            }
            case ProbeReply reply -> replied(from, reply, nowNanos);
            case HelpRequest request -> help(peer, request, nowNanos);
            case HelpResult result -> groups.all().forEach(g -> g.onHelpResult(from, result));
            case Message.ProgressStatus status ->
                inForce(status.groupEpoch()).ifPresent(g -> hangs.onStatus(g, from, status));
            case Message.ActivityReports reports ->
                inForce(reports.groupEpoch()).ifPresent(g -> hangs.onReports(g, from, reports.reports()));
            case Message.WitnessRequest request ->
                inForce(request.groupEpoch()).ifPresent(g -> g.witnesses().onRequest(from, request, atNanos));
            case Message.WitnessAnswer answer ->
                inForce(answer.groupEpoch()).ifPresent(g -> g.witnesses().onAnswer(from, answer));
            case Message.Roll roll ->
                inForce(roll.groupEpoch()).ifPresent(g -> g.rollCall().onRoll(from, roll, atNanos));
            case PathBeat beat ->
                inForce(beat.groupEpoch()).ifPresent(g -> g.feed().received(from, beat.heartbeat(), nowNanos));
            case Gossip gossip ->
                inForce(gossip.groupEpoch()).ifPresent(g -> g.feed().received(from, gossip.table(), nowNanos));
        }
    }

    // ---- streams ----

    private void hello(Peer peer, Hello hello, long nowNanos) {
        switch (handshake.hello(peer, hello, nowNanos)) {
            case REFUSED -> {
                return;
            }
            case SAME_SESSION -> {}
            case LINK_RESET -> forEachMonitor(peer.id(), SubjectMonitor::senderRestarted);
            case FIRST_CONTACT -> groups.onHandshake(peer.id(), false, nowNanos);
            case NEW_SESSION -> {
                forEachMonitor(peer.id(), SubjectMonitor::senderRestarted);
                groups.onHandshake(peer.id(), true, nowNanos);
            }
        }
        groups.onContact(peer.id(), nowNanos);
        forEachMonitor(peer.id(), SubjectMonitor::streamRestored);
        groups.advertise(peer.id(), true, 0, nowNanos);
    }

    void closed(MemberId from, long nowNanos) {
        peers.closed(from, nowNanos);
        forEachMonitor(from, w -> w.streamBroken(nowNanos));
    }

    private void forEachMonitor(MemberId subject, Consumer<SubjectMonitor> action) {
        for (GroupProtocol group : groups.all()) {
            group.monitor(subject).ifPresent(action);
        }
    }

    private void heartbeat(Peer peer, Heartbeat heartbeat, long nowNanos) {
        out.count(MetricCounter.HEARTBEATS_RECEIVED);
        peers.onIncarnation(peer, heartbeat.incarnation());
        forEachMonitor(peer.id(), monitor -> {
            monitor.heartbeat(heartbeat.sequence(), nowNanos);
            monitor.lagReported(heartbeat.localHealth());
        });
        boolean same = heartbeat.epochsDigest() == fuseTable.digestFor(peer.id());
        if (!same && nowNanos - peer.listSentNanos() >= groups.intervalNanos(peer.id())) {
            groups.advertise(peer.id(), true, 0, nowNanos);
        }
    }

    private void epochList(Peer peer, EpochList list, long nowNanos) {
        if (peers.onEpochList(peer, list)) {
            groups.onEpochList(peer, list, nowNanos);
        } else {
            out.count(MetricCounter.DROPPED_STALE);
        }
    }

    private void reliable(Peer peer, Reliable reliable, long nowNanos) {
        if (peers.receive(peer, reliable)) {
            switch (reliable.payload()) {
                case Burn burn -> groups.onPeerBurn(peer, burn, nowNanos);
                case Leave leave ->
                    leave.epochs()
                            .forEach(epoch -> groups.find(epoch)
                                    .ifPresent(g -> g.ends().announced(peer.id(), leave.staysWitness())));
                case Message.Return back ->
                    back.epochs().forEach(epoch -> leaves(epoch).ifPresent(l -> l.returned(peer.id(), nowNanos)));
                case Message.LeaveTable table ->
                    leaves(table.groupEpoch()).ifPresent(l -> l.onTable(peer.id(), table, nowNanos));
                case Evidence statement -> evidence(peer, statement, nowNanos);
            }
        }
    }

    private Optional<LeaveTracker> leaves(GroupEpoch groupEpoch) {
        return groups.find(groupEpoch).map(GroupProtocol::leaves);
    }

    // ---- evidence ----

    private void evidence(Peer peer, Evidence evidence, long nowNanos) {
        Optional<GroupProtocol> group = inForce(evidence.groupEpoch());
        if (group.isEmpty()) {
            return;
        }
        if (!evidence.observer().equals(peer.id())) {
            out.count(MetricCounter.DROPPED_STRANGER);
        } else {
            group.get().onEvidence(evidence, peer.id(), nowNanos);
        }
    }

    /** Returns the group if the epoch is current; otherwise counts the message as dropped. */
    private Optional<GroupProtocol> inForce(GroupEpoch groupEpoch) {
        Optional<GroupProtocol> group = groups.find(groupEpoch);
        if (group.isEmpty()) {
            boolean knownGroup = groups.find(groupEpoch.group()).isPresent();
            out.count(knownGroup ? MetricCounter.DROPPED_WRONG_EPOCH : MetricCounter.DROPPED_UNKNOWN_GROUP);
        }
        return group;
    }

    // ---- probes ----

    /** Answers a probe on its own connection if the requester may ask, whether directly or through a helper. */
    void freshProbe(long callToken, ProbeQuery query, long nowNanos) {
        boolean known = peers.find(query.asker()).isPresent() || groups.knows(query.asker());
        if (!query.subject().equals(self.id()) || !(known || strangerMayAsk(nowNanos))) {
            out.count(MetricCounter.DROPPED_STRANGER);
            return;
        }
        // A stream carries the burn with its cause. Without one, this reply is the only way to notify the asker.
        boolean hasStream = peers.find(query.asker()).filter(Peer::greeted).isPresent();
        List<GroupEpoch> burnt = hasStream
                ? List.of()
                : query.epochs().stream().filter(fuseTable::isOver).toList();
        out.add(new Effect.AnswerFreshProbe(callToken, self.answer(query, burnt)));
    }

    /**
     * Rate-limits probes from unknown members. Observers from an earlier epoch may still probe this member; answering
     * them changes no group state.
     */
    private boolean strangerMayAsk(long nowNanos) {
        if (nowNanos - strangersSinceNanos >= STRANGERS_PERIOD_NANOS) {
            strangersSinceNanos = nowNanos;
            strangersAnswered = 0;
        }
        return ++strangersAnswered <= MAX_STRANGERS;
    }

    /** Handles a reply on a peer's stream. Only the ping detector sends requests there. */
    private void replied(MemberId subject, ProbeReply reply, long nowNanos) {
        boolean asked = false;
        for (GroupProtocol group : groups.all()) {
            asked |= group.feed().replied(subject, reply, nowNanos);
        }
        if (!asked) {
            out.count(MetricCounter.DROPPED_STALE);
        }
    }

    /** Handles the subject's answer to a probe on a new connection. */
    void answered(MemberId subject, ProbeReply reply, long nowNanos) {
        if (indirectProbes.answered(subject, reply)) {
            return;
        }
        reply.burnt().forEach(epoch -> groups.carryOut(fuseTable.onPeerTombstone(subject, epoch, nowNanos), nowNanos));
        peers.answered(subject, nowNanos);
        groups.onContact(subject, nowNanos);
        forEachMonitor(subject, w -> w.answered(nowNanos));
    }

    /** Handles a probe that the subject's host refused. */
    void refused(MemberId subject, long nonce) {
        indirectProbes.refused(subject, nonce);
        forEachMonitor(subject, w -> w.refused(nonce));
    }

    /** Handles a probe that this agent did not send. */
    void notSent(MemberId subject, long nonce) {
        forEachMonitor(subject, w -> w.notSent(nonce));
    }

    /** Handles a probe connection that the subject's host accepted. */
    void accepted(MemberId subject, long nonce, long nowNanos) {
        peers.accepted(subject, nonce, nowNanos);
        groups.all().forEach(g -> g.accepted(subject, nonce, nowNanos));
    }

    private void help(Peer asker, HelpRequest request, long nowNanos) {
        Optional<RosterMember> subject = groups.find(request.groupEpoch())
                .filter(g -> g.members().contains(asker.id()))
                .flatMap(g -> g.fuse().roster().member(request.subject()))
                .filter(m -> !m.id().equals(self.id()));
        if (subject.isEmpty()) {
            out.count(MetricCounter.DROPPED_WRONG_EPOCH);
            return;
        }
        ProbeQuery query =
                new ProbeQuery(asker.id(), request.subject(), request.nonce(), request.suspectedIncarnation());
        long timeoutNanos = indirectProbes.start(asker.id(), request, nowNanos);
        out.add(new Effect.SendFreshProbe(subject.get().address(), query, timeoutNanos));
    }
}
