package dev.fusebox.core.member.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.MemberId;
import org.junit.jupiter.api.Test;

/** The base timeout is 250. */
class FlapDampingTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");
    private static final long SOON = FlapDamping.FLAP_WINDOW_NANOS;
    private static final long FORGET = FlapDamping.FORGET_NANOS;

    private final FlapDamping flapDamping = new FlapDamping();

    private long patience(long nowNanos) {
        return flapDamping.dampedTimeoutNanos(A, 250, nowNanos);
    }

    private void backAfter(long convictedNanos, long nanos) {
        flapDamping.declaredFailed(A, convictedNanos);
        flapDamping.onContact(A, convictedNanos + nanos);
    }

    @Test
    void flapDampingQuadruplesTheTimeoutAfterEachQuickReturnUpToSixteenTimes() {
        backAfter(0, 1);
        assertThat(patience(1)).isEqualTo(1_000);
        assertThat(flapDamping.dampedTimeoutNanos(B, 250, 1)).as("another").isEqualTo(250);
        backAfter(10 * SOON, 1);
        assertThat(patience(10 * SOON + 1)).isEqualTo(4_000);
        backAfter(20 * SOON, 1);
        assertThat(patience(20 * SOON + 1)).isEqualTo(4_000);
    }

    @Test
    void flapDampingLengthensNoTimeoutBeyondSixteenSeconds() {
        long limit = FlapDamping.MAX_DAMPED_NANOS;
        backAfter(0, 1);
        assertThat(flapDamping.dampedTimeoutNanos(A, limit / 2, 1)).isEqualTo(limit);
        assertThat(flapDamping.dampedTimeoutNanos(A, limit * 2, 1)).isEqualTo(limit * 2);
    }

    @Test
    void flapDampingKeepsTheBaseTimeoutWhenAMemberReturnsAfterTheFlapWindow() {
        backAfter(0, SOON + 1);
        assertThat(patience(SOON + 1)).isEqualTo(250);
    }

    @Test
    void flapDampingResetsTheTimeoutWhenTheMemberTurnsOutToHaveRestarted() {
        backAfter(0, 1);
        flapDamping.restarted(A);
        assertThat(patience(1)).isEqualTo(250);
    }

    /** Each observer reports the same failure, in each group. */
    @Test
    void flapDampingCountsVerdictsInQuickSuccessionAsOneFlap() {
        backAfter(0, 1);
        backAfter(2, 1);
        assertThat(patience(3)).isEqualTo(1_000);
    }

    @Test
    void flapDampingExpiresAfterAQuietPeriodThatANewSuspicionExtends() {
        backAfter(0, 0);
        assertThat(patience(FORGET - 1)).isEqualTo(1_000);
        assertThat(patience(FORGET)).isEqualTo(250);
        flapDamping.onSuspicionCleared(A, 10);
        assertThat(patience(FORGET + 9)).isEqualTo(1_000);
    }
}
