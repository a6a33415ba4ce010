package dev.fusebox.core.member;

import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.member.group.Group;
import dev.fusebox.core.member.group.Groups;
import dev.fusebox.core.member.peer.Handshake;
import dev.fusebox.core.member.peer.IndirectProbes;
import dev.fusebox.core.member.peer.Peer;
import dev.fusebox.core.member.peer.Peers;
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
import java.util.Optional;
import java.util.function.Consumer;

/** Takes messages from peers: checks each against what is known, counts what does not fit, and hands the rest on. */
final class MessageReceiver {
    /** Two epochs' worth of observers of one member, each once a second. */
    static final int MAX_STRANGERS = 32;

    private static final long STRANGERS_PERIOD_NANOS = Nanos.ofMillis(1_000);

    private final OwnState self;
    private final Peers peers;
    private final Handshake handshake;
    private final Groups groups;
    private final FuseTable fuseTable;
    private final IndirectProbes indirectProbes;
    private final EffectCollector out;
    private long strangersSinceNanos;
    private int strangersAnswered;

    MessageReceiver(
            OwnState self,
            Peers peers,
            Groups groups,
            FuseTable fuseTable,
            IndirectProbes indirectProbes,
            EffectCollector out) {
        this.self = self;
        this.peers = peers;
        this.handshake = new Handshake(self.id(), peers, out);
        this.groups = groups;
        this.fuseTable = fuseTable;
        this.indirectProbes = indirectProbes;
        this.out = out;
    }

    void received(MemberId from, Message message, long nowNanos) {
        Optional<Peer> known = peers.find(from);
        if (known.isEmpty()) {
            out.count(Counter.DROPPED_STRANGER);
            return;
        }
        Peer peer = known.get();
        if (message instanceof Hello hello) {
            hello(peer, hello, nowNanos);
            return;
        }
        if (!peer.greeted()) {
            out.count(Counter.DROPPED_STALE);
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
                    peers.send(from, self.answer(query));
                }
            }
            case ProbeReply reply -> replied(from, reply, nowNanos);
            case HelpRequest request -> help(peer, request, nowNanos);
            case HelpResult result -> groups.all().forEach(g -> g.onHelpResult(from, result));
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
        peers.find(from).ifPresent(peer -> peers.closed(peer, nowNanos));
        forEachMonitor(from, w -> w.streamBroken(nowNanos));
    }

    private void forEachMonitor(MemberId subject, Consumer<SubjectMonitor> action) {
        groups.all().forEach(g -> g.monitor(subject).ifPresent(action));
    }

    private void heartbeat(Peer peer, Heartbeat heartbeat, long nowNanos) {
        out.count(Counter.HEARTBEATS_RECEIVED);
        peers.onIncarnation(peer, heartbeat.incarnation());
        forEachMonitor(peer.id(), w -> w.heartbeat(heartbeat.sequence(), nowNanos));
        boolean same = heartbeat.epochsDigest() == fuseTable.digestFor(peer.id());
        if (!same && nowNanos - peer.listSentNanos() >= groups.intervalNanos(peer.id())) {
            groups.advertise(peer.id(), true, 0, nowNanos);
        }
    }

    private void epochList(Peer peer, EpochList list, long nowNanos) {
        if (peers.onEpochList(peer, list)) {
            groups.onEpochList(peer, list, nowNanos);
        } else {
            out.count(Counter.DROPPED_STALE);
        }
    }

    private void reliable(Peer peer, Reliable reliable, long nowNanos) {
        if (peers.receive(peer, reliable)) {
            switch (reliable.payload()) {
                case Burn burn -> groups.burnHeard(peer, burn, nowNanos);
                case Leave leave ->
                    leave.epochs().forEach(epoch -> groups.find(epoch).ifPresent(g -> g.left(peer.id())));
                case Evidence statement -> evidence(peer, statement, nowNanos);
            }
        }
    }

    // ---- evidence ----

    private void evidence(Peer peer, Evidence evidence, long nowNanos) {
        Optional<Group> group = inForce(evidence.groupEpoch());
        if (group.isEmpty()) {
            return;
        }
        if (!comesFrom(evidence, peer.id(), group.get())) {
            out.count(Counter.DROPPED_STRANGER);
        } else {
            group.get().onEvidence(evidence, peer.id(), nowNanos);
        }
    }

    /** The group of that epoch; counted if there is none. */
    private Optional<Group> inForce(GroupEpoch groupEpoch) {
        Optional<Group> group = groups.find(groupEpoch);
        if (group.isEmpty()) {
            boolean knownGroup = groups.find(groupEpoch.group()).isPresent();
            out.count(knownGroup ? Counter.DROPPED_WRONG_EPOCH : Counter.DROPPED_UNKNOWN_GROUP);
        }
        return group;
    }

    /** The observer says it itself, or somebody who may pass on some of it; nobody acknowledges for another. */
    private boolean comesFrom(Evidence evidence, MemberId sender, Group group) {
        boolean acknowledgement = evidence.statement() instanceof Evidence.Acknowledgement;
        if (acknowledgement && !evidence.observer().equals(evidence.subject())) {
            return false;
        }
        boolean passedOn =
                (acknowledgement || evidence.flooded()) && !evidence.observer().equals(self.id());
        return evidence.observer().equals(sender)
                || (passedOn
                        && group.fuse()
                                .roster()
                                .member(sender)
                                .filter(self.identity()::mayQuote)
                                .isPresent());
    }

    // ---- probes ----

    /** A probe on a path of its own: answered to everybody who may ask, whoever carries it. */
    void freshProbe(long callToken, ProbeQuery query, long nowNanos) {
        boolean known = peers.find(query.asker()).isPresent() || groups.knows(query.asker());
        if (!query.subject().equals(self.id()) || !(known || strangerMayAsk(nowNanos))) {
            out.count(Counter.DROPPED_STRANGER);
            return;
        }
        out.add(new Effect.AnswerFreshProbe(callToken, self.answer(query)));
    }

    /** Who observed this member in an epoch that is over may still ask if it lives, so often in a second; it changes nothing here. */
    private boolean strangerMayAsk(long nowNanos) {
        if (nowNanos - strangersSinceNanos >= STRANGERS_PERIOD_NANOS) {
            strangersSinceNanos = nowNanos;
            strangersAnswered = 0;
        }
        return ++strangersAnswered <= MAX_STRANGERS;
    }

    /** A peer replied on its stream: only detectors ask there. */
    private void replied(MemberId subject, ProbeReply reply, long nowNanos) {
        boolean asked = false;
        for (Group group : groups.all()) {
            asked |= group.feed().replied(subject, reply, nowNanos);
        }
        if (!asked) {
            out.count(Counter.DROPPED_STALE);
        }
    }

    /** The subject answered a probe on a path of its own. */
    void answered(MemberId subject, ProbeReply reply, long nowNanos) {
        if (indirectProbes.answered(subject, reply)) {
            return;
        }
        peers.answered(subject, nowNanos);
        groups.onContact(subject, nowNanos);
        forEachMonitor(subject, w -> w.answered(nowNanos));
    }

    /** The subject's host refused a probe. */
    void refused(MemberId subject, long nonce) {
        indirectProbes.refused(subject, nonce);
        forEachMonitor(subject, w -> w.refused(nonce));
    }

    /** The subject's host took the connection of a probe. */
    void accepted(MemberId subject, long nonce, long nowNanos) {
        indirectProbes.accepted(subject, nonce);
        peers.accepted(subject, nonce, nowNanos);
        groups.all().forEach(g -> g.accepted(subject, nonce, nowNanos));
    }

    private void help(Peer asker, HelpRequest request, long nowNanos) {
        Optional<RosterMember> subject = groups.find(request.groupEpoch())
                .filter(g -> g.members().contains(asker.id()))
                .flatMap(g -> g.fuse().roster().member(request.subject()))
                .filter(m -> !m.id().equals(self.id()));
        if (subject.isEmpty()) {
            out.count(Counter.DROPPED_WRONG_EPOCH);
            return;
        }
        ProbeQuery query =
                new ProbeQuery(asker.id(), request.subject(), request.nonce(), request.suspectedIncarnation());
        long timeoutNanos = indirectProbes.start(asker.id(), request, nowNanos);
        out.add(new Effect.SendFreshProbe(subject.get().address(), query, timeoutNanos));
    }
}
