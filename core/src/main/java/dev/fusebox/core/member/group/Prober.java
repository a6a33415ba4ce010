package dev.fusebox.core.member.group;

import dev.fusebox.core.detect.DetectorFactory;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.OwnState;
import dev.fusebox.core.member.peer.Peer;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.member.peer.ProbeHelperSelector;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.message.Message.HelpRequest;
import dev.fusebox.core.message.Message.ProbeQuery;
import dev.fusebox.core.probe.ProbeRound;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Sends the probes of one group: directly on a new connection, and indirectly through helpers. */
record Prober(
        OwnState self,
        MembershipView members,
        FuseTable fuseTable,
        VerdictEvaluator verdicts,
        PeerConnections peers,
        EffectCollector out)
        implements SubjectMonitor.Prober {
    @Override
    public ProbeRound newRound(MemberId subject, long nowNanos) {
        out.count(MetricCounter.PROBE_ROUNDS);
        int wanted = members.roster().detection().indirectProbes();
        Set<MemberId> suspects = verdicts.all().stream().map(s -> s.subject).collect(Collectors.toSet());
        List<MemberId> there =
                members.contacts().stream().filter(members::hasJoined).toList();
        List<MemberId> helpers = new ProbeHelperSelector(self.id(), subject, members.nodes())
                .among(there, suspects, wanted, self.random());
        return new ProbeRound(self.nonce(), nowNanos, roundLengthNanos(subject), helpers, wanted);
    }

    long roundLengthNanos(MemberId subject) {
        return ProbeRound.lengthNanos(
                peers.find(subject).map(Peer::roundTripNanos).orElse(0L));
    }

    @Override
    public void connectProbe(MemberId subject, long nonce, long timeoutNanos, long nowNanos) {
        peers.connectProbe(subject, nonce, timeoutNanos, nowNanos);
    }

    @Override
    public void probe(MemberId subject, long nonce, long timeoutNanos) {
        members.roster()
                .member(subject)
                .map(RosterMember::address)
                .ifPresent(address -> out.add(new Effect.SendFreshProbe(
                        address,
                        new ProbeQuery(self.id(), subject, nonce, OptionalLong.empty(), fuseTable.sharedWith(subject)),
                        timeoutNanos)));
    }

    @Override
    public void ask(MemberId helper, MemberId subject, ProbeRound round, long nowNanos) {
        long onTheWay = peers.find(helper).map(Peer::roundTripNanos).orElse(0L);
        // An answer counts until the next round has ended.
        long rest = round.startNanos()
                + members.roster().detection().intervalNanos()
                + round.lengthNanos()
                - nowNanos
                - onTheWay;
        peers.send(
                helper,
                new HelpRequest(
                        members.roster().groupEpoch(),
                        subject,
                        round.nonce(),
                        Math.max(1, Nanos.toMillis(rest)),
                        OptionalLong.empty()));
    }

    /** Returns a monitor of the subject that sends its probes through this prober. */
    SubjectMonitor newMonitor(MemberId subject, Roster roster, long nowNanos) {
        DetectionSettings detection = roster.detection();
        SubjectMonitor.Settings settings = new SubjectMonitor.Settings(
                detection.intervalNanos(),
                DetectorFactory.threshold(detection),
                detection.unresponsiveTimeoutNanos(),
                DetectorFactory.usesHeartbeats(detection.detector()));
        SubjectMonitor monitor =
                new SubjectMonitor(this, subject, DetectorFactory.of(detection, nowNanos), settings, nowNanos);
        if (peers.find(subject).flatMap(Peer::session).isEmpty()) {
            monitor.awaitFirstStream(nowNanos);
        }
        if (roster.member(subject).filter(RosterMember::isFounder).isEmpty()) {
            monitor.allowWarmUp(nowNanos);
        }
        return monitor;
    }
}
