package dev.fusebox.operator.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.Takeover;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replica a leads and then makes no more requests; b takes over and announces that. */
class TakeoverTest {
    private final TestingLease lease = new TestingLease();
    private final TestingReplica a = new TestingReplica("a", lease, 0);
    private final TestingReplica b = new TestingReplica("b", lease, -777_000_000_000L);

    @BeforeEach
    void aLeads() {
        a.candidate.round();
        b.candidate.round();
    }

    private void bRuns(int seconds) {
        for (int second = 0; second < seconds; second++) {
            a.passes(1);
            b.passes(1);
            b.candidate.round();
        }
    }

    private Takeover announcement() {
        assertThat(b.calls).extracting(TestingReplica.Call::address).containsOnly("a:7443");
        return b.calls.getFirst().takeover();
    }

    @Test
    void replacedLeaderFollowsItsSuccessorWithoutReadingTheLease() {
        bRuns(7);
        lease.away = true;
        a.candidate.round();
        assertThat(a.candidate.onTakeover(announcement()).getRepeat()).isFalse();
        a.candidate.round();
        assertThat(a.told).containsExactly("leading 1", "suspended", "following");
        assertThat(a.leadership.leaderAddress()).contains("b:7443");
    }

    @Test
    void replacedLeaderFollowsWhileItsRenewalHangs() {
        bRuns(7);
        lease.beforeWrite = () -> {
            a.candidate.onTakeover(announcement());
            a.told.add("the renewal ends");
        };
        a.candidate.round();
        assertThat(a.told).containsExactly("leading 1", "following", "the renewal ends");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a guess"})
    void suspendedLeaderIgnoresAnAnnouncementWithoutItsToken(String token) {
        lease.away = true;
        a.passes(10);
        a.candidate.round();
        a.candidate.onTakeover(
                Takeover.newBuilder().setToken(token).setLeaderAddress("c:7443").build());
        assertThat(a.told).containsExactly("leading 1", "suspended");
    }

    @Test
    void leaderIgnoresTheAnnouncementThatEndedItsEarlierTerm() {
        bRuns(7);
        b.candidate.close();
        a.candidate.round();
        a.candidate.round();
        a.passes(10);
        a.candidate.onTakeover(announcement());
        assertThat(a.told).containsExactly("leading 1", "following", "leading 3");
    }

    @Test
    void leaderWithAValidClaimAsksForTheAnnouncementAgain() {
        lease.stored = Optional.empty();
        bRuns(1);
        assertThat(a.candidate.onTakeover(announcement()).getRepeat()).isTrue();
        assertThat(a.leadership.isLeader()).isTrue();
    }

    @Test
    void announcementIsRepeatedUntilItIsAnswered() {
        bRuns(9);
        assertThat(b.calls).hasSize(3);
        b.calls.getLast().settled().run();
        bRuns(60);
        assertThat(b.calls).hasSize(3);
    }

    @Test
    void callsToADeadPredecessorBecomeRareAndEndAfterAnHour() {
        bRuns(7 + 3_600);
        assertThat(b.calls).hasSizeBetween(50, 100);
        b.calls.clear();
        bRuns(3_600);
        assertThat(b.calls).isEmpty();
    }

    @Test
    void takeoverIsAnnouncedAlthoughTheReplyToTheClaimWasLost() {
        lease.loseAnswers = true;
        bRuns(7);
        lease.loseAnswers = false;
        bRuns(1);
        a.candidate.onTakeover(announcement());
        assertThat(a.told).containsExactly("leading 1", "following");
    }

    @Test
    void predecessorThatReleasedTheLeaseIsNotCalled() {
        a.candidate.close();
        bRuns(1);
        assertThat(b.leadership.isLeader()).isTrue();
        assertThat(b.calls).isEmpty();
    }

    @Test
    void predecessorWithoutAnAddressIsNotCalled() {
        lease.stored = Optional.of(new LeaseRecord("other", "", "token", 2, "v9"));
        bRuns(8);
        assertThat(b.leadership.isLeader()).isTrue();
        assertThat(b.calls).isEmpty();
    }
}
