package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.detect.DetectorFactory;
import dev.fusebox.core.fuse.EpochFuse;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MemberFixtures;
import dev.fusebox.core.member.OwnState;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.member.peer.PeerHandshake;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message.Hello;
import dev.fusebox.core.probe.ProbeRound;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.roster.Session;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The parts of member m0's {@link GroupProtocol}, without the group itself. All members have joined, each on its own node. The
 * test supplies all input.
 */
final class GroupFixture {
    static final GroupEpoch EPOCH = new GroupEpoch("g", 1);
    static final MemberId SELF = m(0);
    private static final long ROUND_NANOS = Nanos.ofMillis(50);

    final EffectCollector out = new EffectCollector();
    final OwnState self = MemberFixtures.self(SELF);
    final PeerConnections peers = new PeerConnections(self, out);
    final FuseTable fuseTable = new FuseTable(SELF);
    final Map<MemberId, SubjectMonitor> monitors = new TreeMap<>();
    final List<MemberId> asked = new ArrayList<>();
    final Set<Integer> lively = new HashSet<>();
    final FlapDamping flapDamping = new FlapDamping();
    final MembershipView members;
    final VerdictEvaluator verdicts;
    final OwnVotes ownVotes;
    EarliestDeadline next = new EarliestDeadline();
    long now = Nanos.ofMillis(1_000);
    boolean evaluatorSilent;
    private long statements;

    GroupFixture(int size) {
        Roster roster = roster(1, size);
        fuseTable.rosterReceived(roster, now);
        peers.retain(roster.members(), now);
        PeerHandshake handshake = new PeerHandshake(SELF, peers, out);
        EpochFuse fuse = fuseTable.fuse(EPOCH).orElseThrow();
        members = new MembershipView(SELF, fuse, now);
        for (int i = 1; i < size; i++) {
            Hello hello = new Hello(PeerConnections.PROTOCOL_VERSION, m(i), SELF, new Session(1, 1), 0, 1);
            handshake.hello(peers.find(m(i)).orElseThrow(), hello, now);
            members.acknowledge(m(i), 1);
        }
        verdicts = new VerdictEvaluator(EPOCH, members, flapDamping, out);
        ownVotes = new OwnVotes(EPOCH, self, members, peers, out);
        MemberFixtures.empty(out);
    }

    static MemberId m(int number) {
        return new MemberId("m" + number);
    }

    static Roster roster(long revision, int size) {
        List<RosterMember> entries = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            entries.add(new RosterMember(m(i), "m" + i, "m" + i + ":1", "n" + i, "", 1));
        }
        return new Roster(EPOCH, revision, entries, DetectionSettings.DEFAULTS, Fate.NOTIFY, false);
    }

    // ---- what m0 sees ----

    SubjectMonitor monitor(int subject) {
        return monitors.computeIfAbsent(m(subject), s -> {
            DetectionSettings detection = DetectionSettings.DEFAULTS;
            SubjectMonitor.Settings settings = new SubjectMonitor.Settings(
                    detection.intervalNanos(), DetectorFactory.threshold(detection), 0, true);
            long firstDueNanos = now - detection.intervalNanos();
            return new SubjectMonitor(
                    new Alone(), s, DetectorFactory.of(detection, firstDueNanos), settings, firstDueNanos);
        });
    }

    /** Delivers an answer from the subject. */
    void heard(int subject) {
        monitor(subject).answered(now);
    }

    /** Completes this many probe rounds without an answer from the subject. */
    void silent(int subject, int rounds) {
        SubjectMonitor monitor = monitor(subject);
        for (int i = rounds; i > 0; i--) {
            monitor.streamRestored();
            monitor.streamBroken(now - i * ROUND_NANOS);
            monitor.advance(now - i * ROUND_NANOS, new EarliestDeadline());
            monitor.advance(now - (i - 1) * ROUND_NANOS, new EarliestDeadline());
        }
    }

    /** Creates rounds without helpers. */
    private final class Alone implements SubjectMonitor.Prober {
        @Override
        public ProbeRound newRound(MemberId subject, long nowNanos) {
            return new ProbeRound(1, nowNanos, ROUND_NANOS, List.of(), 0);
        }

        @Override
        public void connectProbe(MemberId subject, long nonce, long timeoutNanos, long nowNanos) {}

        @Override
        public void probe(MemberId subject, long nonce, long timeoutNanos) {
            asked.add(subject);
        }

        @Override
        public void ask(MemberId helper, MemberId subject, ProbeRound round, long nowNanos) {}
    }

    // ---- what m0 hears ----

    void vote(int subject, int... observers) {
        for (int observer : observers) {
            hear(subject, observer, new Evidence.Vote(9_000, ++statements));
        }
    }

    void withdraw(int subject, int... observers) {
        for (int observer : observers) {
            hear(subject, observer, new Evidence.Withdrawal());
        }
    }

    void vouch(int subject, int observer) {
        hear(subject, observer, new Evidence.Vouch());
    }

    private void hear(int subject, int observer, Evidence.Statement statement) {
        Evidence evidence = new Evidence(EPOCH, m(observer), m(subject), ++statements, 0, statement);
        verdicts.of(m(subject)).votes.record(evidence, now);
    }

    // ---- what m0 says ----

    /** Updates m0's vote or vouch about the subject. */
    void speak(int subject) {
        speak(subject, false);
    }

    void speak(int subject, boolean cutOff) {
        ownVotes.update(verdicts.of(m(subject)), monitor(subject), cutOff, now, next);
    }

    /** Evaluates now and at each deadline within the given time. Live subjects keep answering. */
    List<Verdict> judge(long milliseconds) {
        long end = now + Nanos.ofMillis(milliseconds);
        List<Verdict> verdicts = new ArrayList<>(judge());
        while (Math.min(next.nanos(), now + Nanos.ofMillis(100)) <= end) {
            now = Math.min(next.nanos(), now + Nanos.ofMillis(100));
            verdicts.addAll(judge());
        }
        now = end;
        return verdicts;
    }

    private List<Verdict> judge() {
        lively.forEach(this::heard);
        next = new EarliestDeadline();
        return verdicts.judge(
                new VerdictEvaluator.EvaluationContext(
                        evaluatorSilent, SELF, Optional.empty(), Map.of(), monitors, false, now),
                next);
    }
}
