package dev.fusebox.core.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.detect.FixedTimeout;
import dev.fusebox.core.member.peer.SubjectMonitor.Reachability;
import dev.fusebox.core.message.Message.HelpResult;
import dev.fusebox.core.message.Message.HelpResult.Outcome;
import dev.fusebox.core.probe.ProbeRound;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * An interval of 200 ms, a subject that is asked after three of them without a heartbeat, rounds of 100 ms with two helpers, and two
 * seconds for a host that answers. Times are milliseconds; the subject was heard at 1000.
 */
class SubjectMonitorTest {
    private static final long MS = 1_000_000L;
    private static final MemberId SUBJECT = new MemberId("s");
    private static final MemberId OBSERVER = new MemberId("o");
    private static final MemberId H1 = new MemberId("h1");
    private static final MemberId H2 = new MemberId("h2");

    private final List<String> asked = new ArrayList<>();
    private final List<String> questions = new ArrayList<>();
    private final SubjectMonitor monitor = monitor(true);
    private long now = 1_000;
    private long nonces;
    private long beats;

    SubjectMonitorTest() {
        beat();
    }

    private SubjectMonitor monitor(boolean usesHeartbeats) {
        SubjectMonitor.Prober prober = new SubjectMonitor.Prober() {
            @Override
            public ProbeRound newRound(MemberId subject, long nowNanos) {
                asked.add(nowNanos / MS + " round");
                return new ProbeRound(++nonces, nowNanos, 100 * MS, List.of(H1, H2), 2);
            }

            @Override
            public void connectProbe(MemberId subject, long nonce, long timeoutNanos, long nowNanos) {
                questions.add("host");
            }

            @Override
            public void probe(MemberId subject, long nonce, long timeoutNanos) {
                questions.add("word");
            }

            @Override
            public void ask(MemberId helper, MemberId subject, ProbeRound round, long nowNanos) {}
        };
        SubjectMonitor.Settings settings = new SubjectMonitor.Settings(200 * MS, 3, 2_000 * MS, usesHeartbeats);
        return new SubjectMonitor(prober, SUBJECT, FixedTimeout.rounds(200 * MS, 800 * MS), settings, 800 * MS);
    }

    private void beat() {
        monitor.heartbeat(++beats, now * MS);
    }

    private void until(long milliseconds) {
        until(milliseconds, () -> {});
    }

    /** Runs by its own deadlines, and lets something happen after each. */
    private void until(long milliseconds, Runnable then) {
        EarliestDeadline next = new EarliestDeadline();
        monitor.advance(now * MS, next);
        then.run();
        while (next.nanos() <= milliseconds * MS) {
            now = Math.max(now + 1, (next.nanos() + MS - 1) / MS);
            next = new EarliestDeadline();
            monitor.advance(now * MS, next);
            then.run();
        }
        now = milliseconds;
    }

    private void onHelpResult(MemberId helper, Outcome outcome) {
        if (monitor.wasHelpRequested(helper, nonces)) {
            monitor.onHelpResult(new HelpResult(nonces, SUBJECT, outcome, Optional.empty()));
        }
    }

    @Test
    void lateHelperAnswerToTheLatestProbeRoundMarksTheSubjectIndirectlyReachable() {
        until(1_950);
        assertThat(monitor.reachability()).isEqualTo(Reachability.SILENT);
        assertThat(monitor.wasHelpRequested(H1, nonces - 1)).isFalse();

        onHelpResult(H1, Outcome.ANSWERED);

        assertThat(monitor.reachability()).isEqualTo(Reachability.INDIRECT_ONLY);
    }

    // ---- when probes are sent ----

    @Test
    void subjectThatSendsRegularHeartbeatsIsNeverProbed() {
        for (int i = 0; i < 100; i++) {
            until(now + 200);
            beat();
        }
        assertThat(asked).isEmpty();
        assertThat(monitor.reachability()).isEqualTo(Reachability.REACHABLE);
    }

    @Test
    void silentSubjectIsProbedEachIntervalForFiveRoundsAndThenOncePerSecond() {
        until(4_500);
        assertThat(asked)
                .containsExactly(
                        "1600 round",
                        "1800 round",
                        "2000 round",
                        "2200 round",
                        "2400 round",
                        "3400 round",
                        "4400 round");
        assertThat(monitor.failedRounds()).isEqualTo(7);
    }

    @Test
    void subjectIsProbedImmediatelyWhenItsStreamBreaks() {
        monitor.streamBroken(now * MS);
        until(1_000);
        assertThat(asked).containsExactly("1000 round");
    }

    /** Heartbeats resume as soon as the process runs; a request would only add load. */
    @Test
    void probeGoesToTheProcessNotJustTheHostOnABrokenStreamOrNearTheTimeout() {
        until(2_700, () -> monitor.accepted(nonces, now * MS));
        assertThat(questions).isNotEmpty().containsOnly("host");
        until(3_000, () -> monitor.accepted(nonces, now * MS));
        assertThat(questions).endsWith("word");
        questions.clear();
        monitor.answered(now * MS);
        monitor.streamBroken(now * MS);
        until(3_001);
        assertThat(questions).containsExactly("word");
    }

    @Test
    void repeatedRequestsToCheckASubjectStartAtMostOneProbeRoundPerInterval() {
        until(2_000, () -> {
            monitor.check();
            monitor.answered(now * MS);
        });
        for (long end = 2_000; end < 3_000; end += 10) {
            monitor.check();
            until(end, () -> monitor.answered(now * MS));
        }
        assertThat(asked).hasSizeBetween(5, 11);
    }

    // ---- results of a round ----

    @Test
    void subjectIsMarkedSilentWhenAProbeRoundEndsWithoutAnyReply() {
        until(1_699);
        assertThat(monitor.reachability()).isEqualTo(Reachability.REACHABLE);
        until(1_700);
        assertThat(monitor.reachability()).isEqualTo(Reachability.SILENT);
    }

    @Test
    void silentSubjectBecomesReachableAgainWhenItAnswersAProbe() {
        until(1_750);
        monitor.answered(now * MS);
        assertThat(monitor.reachability()).isEqualTo(Reachability.REACHABLE);
        assertThat(monitor.failedRounds()).isZero();
        assertThat(monitor.lastAliveNanos()).isEqualTo(1_750 * MS);
    }

    /** A subject that sends heartbeats is alive, even if it cannot receive. */
    @Test
    void heartbeatDuringAProbeRoundKeepsTheSubjectReachable() {
        until(1_650);
        beat();
        until(1_710);
        assertThat(monitor.reachability()).isEqualTo(Reachability.REACHABLE);
    }

    @Test
    void heartbeatWithAnOldSequenceNumberDoesNotMakeASilentSubjectReachable() {
        until(1_710);
        monitor.heartbeat(beats, now * MS);
        assertThat(monitor.reachability()).isEqualTo(Reachability.SILENT);
    }

    @Test
    void subjectThatAnswersOnlyThroughAHelperIsMarkedIndirectlyReachable() {
        until(1_650);
        onHelpResult(H1, Outcome.ANSWERED);
        until(1_660);
        assertThat(monitor.reachability()).isEqualTo(Reachability.INDIRECT_ONLY);
        assertThat(monitor.lastAliveNanos())
                .as("who hears of it is not cut off from it")
                .isEqualTo(1_650 * MS);
        assertThat(monitor.isFresh(now * MS)).as("but cannot vouch for it").isFalse();
    }

    @Test
    void probeResultFromAHelperThatWasNotAskedIsIgnored() {
        until(1_650);
        onHelpResult(new MemberId("x"), Outcome.ANSWERED);
        until(1_710);
        assertThat(monitor.reachability()).isEqualTo(Reachability.SILENT);
    }

    @Test
    void subjectIsMarkedSilentAtOnceWhenItsHostRefusesEveryProbeConnection() {
        until(1_630);
        monitor.refused(nonces);
        onHelpResult(H1, Outcome.REFUSED);
        onHelpResult(H2, Outcome.REFUSED);
        until(1_631);
        assertThat(monitor.reachability()).isEqualTo(Reachability.SILENT);
    }

    /** The process is starved of CPU or frozen. */
    @Test
    void subjectWhoseHostAcceptsConnectionsIsMarkedSilentOnlyAfterTwoSeconds() {
        until(2_999, () -> monitor.accepted(nonces, now * MS));
        assertThat(monitor.reachability()).isEqualTo(Reachability.UNRESPONSIVE);
        assertThat(monitor.failedRounds()).isZero();
        until(3_050, () -> monitor.accepted(nonces, now * MS));
        assertThat(monitor.reachability()).isEqualTo(Reachability.SILENT);
    }

    /** In this case the network fails intermittently. */
    @Test
    void silentSubjectStaysSilentWhenOnlyItsHostStartsAcceptingConnections() {
        until(1_700);
        long nextRound = nonces + 1;
        until(2_000, () -> monitor.accepted(nextRound, now * MS));
        assertThat(nonces).isGreaterThanOrEqualTo(nextRound);
        assertThat(monitor.reachability()).isEqualTo(Reachability.SILENT);
    }

    /** Otherwise one helper that lies could delay each verdict. */
    @Test
    void subjectIsMarkedSilentEvenIfHelpersSayThatTheyCannotTell() {
        until(1_650);
        onHelpResult(H1, Outcome.CANNOT_TELL);
        onHelpResult(H2, Outcome.CANNOT_TELL);
        until(1_710);
        assertThat(monitor.reachability()).isEqualTo(Reachability.SILENT);
    }

    @Test
    void acceptedProbeConnectionCountsAsHostContactButNotAsASignOfLife() {
        until(1_650);
        monitor.accepted(nonces, now * MS);
        assertThat(monitor.lastHostContactNanos()).isEqualTo(1_650 * MS);
        assertThat(monitor.lastAliveNanos()).isEqualTo(1_000 * MS);
    }

    /** The kernel would have received any message sent during the stall. */
    @Test
    void timeSinceTheLastHostContactIncludesTheObserversOwnStalls() {
        monitor.onStall(300 * MS, now * MS);
        monitor.onStall(3 * MS, now * MS);
        assertThat(monitor.lastHostContactNanos()).isEqualTo(697 * MS);
        until(1_100);
        beat();
        assertThat(monitor.lastHostContactNanos()).isEqualTo(1_100 * MS);
    }

    // ---- freshness ----

    @Test
    void contactWithASubjectCountsAsFreshForOneAndAQuarterIntervals() {
        assertThat(monitor.isFresh(1_250 * MS)).isTrue();
        assertThat(monitor.isFresh(1_251 * MS)).isFalse();
    }

    @Test
    void contactWithASubjectIsNotFreshWhileItsStreamIsBroken() {
        monitor.streamBroken(now * MS);
        assertThat(monitor.isFresh(now * MS)).isFalse();
        monitor.streamRestored();
        assertThat(monitor.isFresh(now * MS)).isTrue();
    }

    /** Loop time hides the age of earlier messages, and the backlog may be as old as the stall. */
    @Test
    void heartbeatsFromBeforeOrJustAfterAnOwnStallDoNotCountAsFresh() {
        monitor.onStall(99 * MS, now * MS);
        assertThat(monitor.isFresh(now * MS)).isTrue();
        monitor.onStall(100 * MS, now * MS);
        assertThat(monitor.isFresh(now * MS)).isFalse();
        monitor.heartbeat(101, (now + 20) * MS);
        assertThat(monitor.isFresh((now + 20) * MS)).isFalse();
        monitor.heartbeat(102, (now + 21) * MS);
        assertThat(monitor.isFresh((now + 21) * MS)).isTrue();
    }

    @Test
    void subjectMonitorAcceptsHeartbeatNumberOneAfterTheSubjectRestarts() {
        beat();
        monitor.senderRestarted();
        now = 1_500;
        monitor.heartbeat(1, now * MS);
        assertThat(monitor.lastAliveNanos()).isEqualTo(1_500 * MS);
    }

    /** A forwarded counter is a reason to probe, not a proof of life. */
    @Test
    void forwardedHeartbeatCounterDoesNotCountAsFreshContactWithTheSubject() {
        SubjectMonitor counted = monitor(false);
        counted.grown(now * MS);
        assertThat(counted.isFresh(now * MS)).isFalse();
    }
}
