package dev.fusebox.core.member.group;

import static dev.fusebox.core.member.group.GroupFixture.SELF;
import static dev.fusebox.core.member.group.GroupFixture.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 0 watches 1, 2 and 3, and has heard them last at 0 ms: it is isolated at 1150 ms. */
class SelfIsolationDetectorTest {
    private final GroupFixture fixture = new GroupFixture(4);
    private final List<Long> calls = new ArrayList<>();
    private final Map<MemberId, Long> roundMillis = new HashMap<>();
    private final SelfIsolationDetector isolation = new SelfIsolationDetector(
            SELF,
            fixture.monitors,
            fixture.verdicts,
            fixture.flapDamping,
            calls::add,
            subject -> Nanos.ofMillis(roundMillis.getOrDefault(subject, 50L)),
            fixture.now);
    private final long start = fixture.now;

    @BeforeEach
    void hearAll() {
        hearAt(0, 1, 2, 3);
    }

    private void hearAt(long milliseconds, int... subjects) {
        fixture.now = start + Nanos.ofMillis(milliseconds);
        for (int subject : subjects) {
            fixture.heard(subject);
            isolation.onContact(fixture.now);
        }
    }

    private Optional<Verdict> at(long milliseconds) {
        return isolation.advance(
                DetectionSettings.DEFAULTS, start + Nanos.ofMillis(milliseconds), new EarliestDeadline());
    }

    /** Returns whether the member is isolated at this time, after a final probe 50 ms earlier. */
    private boolean isolatedAt(long milliseconds) {
        at(milliseconds - 50);
        return at(milliseconds).isPresent();
    }

    @Test
    void memberThatHearsNoPeerForTheIsolationTimeoutDeclaresItselfIsolated() {
        assertThat(at(1_100)).isEmpty();
        assertThat(at(1_149)).isEmpty();
        assertThat(at(1_150))
                .contains(new Verdict(SELF, VerdictKind.ISOLATED, true, "too few other members answer it"));
    }

    @Test
    void memberThatHearsFewerThanHalfOfItsSubjectsIsIsolated() {
        hearAt(1_000, 1);
        assertThat(isolatedAt(1_150)).isTrue();
    }

    @Test
    void memberThatHearsMostOfItsSubjectsIsNotIsolatedUntilTheyFallSilentToo() {
        hearAt(1_000, 1, 2);
        assertThat(isolatedAt(1_150)).isFalse();
        assertThat(isolatedAt(2_150)).isTrue();
    }

    /** The processes may all be starved of CPU while the network works. */
    @Test
    void connectionsAcceptedByPeerHostsPostponeTheSelfIsolationVerdict() {
        for (int subject : new int[] {1, 2}) {
            fixture.monitor(subject).accepted(1, start + Nanos.ofMillis(1_100));
        }
        isolation.onContact(start + Nanos.ofMillis(1_100));
        assertThat(isolatedAt(1_200)).isFalse();
        assertThat(isolatedAt(2_250)).isTrue();
    }

    /** Their silence is known and explained. */
    @Test
    void silenceOfPeersAlreadyDeclaredFailedDoesNotCountTowardsSelfIsolation() {
        fixture.verdicts.record(new Verdict(m(2), VerdictKind.UNREACHABLE, false, ""), start);
        fixture.verdicts.record(new Verdict(m(3), VerdictKind.UNREACHABLE, false, ""), start);
        hearAt(1_000, 1);
        assertThat(isolatedAt(1_150)).isFalse();
    }

    @Test
    void finalProbeOfAllPeersIsSentOnceOneProbeRoundBeforeSelfIsolation() {
        at(1_099);
        assertThat(calls).isEmpty();
        at(1_100);
        at(1_120);
        assertThat(calls).containsExactly(start + Nanos.ofMillis(1_100));
        hearAt(1_130, 1, 2, 3);
        at(1_150);
        at(1_130 + 1_100);
        assertThat(calls).as("before the next end, too").hasSize(2);
    }

    @Test
    void finalProbeLeavesADistantSubjectTheTimeOfItsProbeRoundToAnswer() {
        roundMillis.put(m(2), 150L);
        at(999);
        assertThat(calls).isEmpty();
        at(1_000);
        assertThat(calls).containsExactly(start + Nanos.ofMillis(1_000));
        assertThat(at(1_149)).isEmpty();
        assertThat(at(1_150)).isPresent();
    }

    @Test
    void finalProbeIsSentAtMostOneIntervalBeforeSelfIsolation() {
        roundMillis.put(m(2), 5_000L);
        at(949);
        assertThat(calls).isEmpty();
        at(950);
        assertThat(at(1_150)).isPresent();
    }

    /** The kernel kept receiving during the stall. The final probe still precedes the verdict. */
    @Test
    void silenceDuringAShortOwnStallCountsTowardsTheIsolationTimeout() {
        at(600);
        late(700);
        assertThat(at(610)).isEmpty();
        assertThat(calls).containsExactly(start + Nanos.ofMillis(610));
        late(700);
        assertThat(at(659)).isEmpty();
        assertThat(at(660)).isPresent();
        assertThat(calls).hasSize(1);
    }

    @Test
    void messagesQueuedDuringAStallRestartTheIsolationTimeout() {
        late(3_000);
        hearAt(10, 1, 2, 3);
        at(10);
        assertThat(calls).isEmpty();
        at(1_110);
        assertThat(at(1_159)).isEmpty();
        assertThat(at(1_160)).isPresent();
    }

    /** The whole machine may have been paused, including the kernel. */
    @Test
    void longOwnStallRestartsTheIsolationTimeout() {
        late(5_000);
        isolation.onLongStall(start + Nanos.ofMillis(1_000));
        assertThat(at(1_000)).isEmpty();
        assertThat(calls).isEmpty();
        assertThat(isolatedAt(2_150)).isTrue();
    }

    private void late(long stoodMilliseconds) {
        fixture.monitors.values().forEach(monitor -> monitor.onStall(Nanos.ofMillis(stoodMilliseconds), start));
    }

    /** A brief isolation of this member disrupted the whole group. */
    @Test
    void memberThatRecoveredQuicklyFromIsolationGetsALongerIsolationTimeout() {
        fixture.flapDamping.declaredFailed(SELF, start);
        fixture.flapDamping.onContact(SELF, start);
        at(1_850);
        assertThat(at(1_899)).isEmpty();
        assertThat(at(1_900)).isPresent();
    }

    @Test
    void selfIsolationIsDeclaredOnceAndLastsUntilPeersAreHeardAgain() {
        at(1_100);
        fixture.verdicts.record(at(1_150).orElseThrow(), start);
        assertThat(at(1_160)).isEmpty();
        assertThat(isolation.cutOff(DetectionSettings.DEFAULTS, start + Nanos.ofMillis(1_160)))
                .isTrue();
        hearAt(2_000, 1, 2, 3);
        assertThat(isolation.cutOff(DetectionSettings.DEFAULTS, start + Nanos.ofMillis(2_001)))
                .isFalse();
    }
}
