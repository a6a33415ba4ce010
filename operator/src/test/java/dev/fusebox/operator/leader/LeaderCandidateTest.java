package dev.fusebox.operator.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two replicas, a and b, over one Lease; their clocks began at different times and never agree. */
class LeaderCandidateTest {
    private final TestingLease lease = new TestingLease();
    private final TestingReplica a = new TestingReplica("a", lease, 1_000_000_000L);
    private final TestingReplica b = new TestingReplica("b", lease, -777_000_000_000L);

    /** Runs a round on both replicas every two seconds, for the given time. */
    private void live(int seconds) {
        for (int second = 0; second < seconds; second += 2) {
            a.passes(2);
            b.passes(2);
            a.candidate.round();
            b.candidate.round();
            assertThat(a.leadership.isLeader() && b.leadership.isLeader()).isFalse();
        }
    }

    private void aLeads() {
        a.candidate.round();
        b.candidate.round();
        assertThat(a.told).containsExactly("leading 1");
        assertThat(b.told).containsExactly("following");
    }

    @Test
    void replicaDoesNotLeadBeforeItHasReadTheLease() {
        assertThat(a.leadership.role()).isEqualTo(LeaderElectionRole.UNDECIDED);
        lease.away = true;
        a.candidate.round();
        assertThat(a.leadership.role()).isEqualTo(LeaderElectionRole.UNDECIDED);
        assertThat(a.leadership.isLeader()).isFalse();
    }

    @Test
    void firstReplicaToClaimTheLeaseLeadsAndTheOtherLearnsItsAddress() {
        aLeads();
        assertThat(a.leadership.isLeader()).isTrue();
        assertThat(b.leadership.isLeader()).isFalse();
        assertThat(b.leadership.leaderAddress()).contains("a:7443");
    }

    @Test
    void leaderThatKeepsRenewingKeepsItsTerm() {
        aLeads();
        long since = a.leadership.sinceNanos();
        live(600);
        assertThat(a.leadership.isLeader()).isTrue();
        assertThat(a.leadership.term()).isEqualTo(1);
        assertThat(a.leadership.sinceNanos()).isEqualTo(since);
        assertThat(a.told).containsExactly("leading 1");
    }

    @Test
    void followerTakesOverFromAVanishedLeaderOnlyAfterTheFullLeaseDuration() {
        aLeads();
        int seconds = 0;
        while (!b.leadership.isLeader()) {
            seconds++;
            b.passes(1);
            b.candidate.round();
            if (seconds > 5) {
                assertThat(b.leadership.leaderAddress()).as("not worth trying").isEmpty();
            }
        }
        assertThat(seconds).isEqualTo(7);
        assertThat(b.told).containsExactly("following", "leading 2");
    }

    @Test
    void followerTakesOverAStoredLeaseWithoutATokenAfterSevenSeconds() {
        lease.stored = Optional.of(new LeaseRecord("old", "old:7443", "", 1, "v0"));
        b.candidate.round();
        b.passes(6.9);
        b.candidate.round();
        assertThat(b.leadership.isLeader()).isFalse();
        b.passes(0.2);
        b.candidate.round();
        assertThat(b.told).containsExactly("following", "leading 2");
    }

    @Test
    void leadershipExpiresByTheLocalClockEvenIfTheElectionLoopHangs() {
        aLeads();
        a.passes(4.9);
        assertThat(a.leadership.isLeader()).isTrue();
        a.passes(0.1);
        assertThat(a.leadership.isLeader()).isFalse();
    }

    @Test
    void pausedLeaderThatWakesAfterATakeoverBecomesAFollower() {
        aLeads();
        a.passes(20);
        b.passes(20);
        b.candidate.round();
        assertThat(b.told).contains("leading 2");
        assertThat(a.leadership.isLeader()).isFalse();
        a.candidate.round();
        assertThat(a.told).containsExactly("leading 1", "following");
        assertThat(a.leadership.leaderAddress()).contains("b:7443");
    }

    @Test
    void followerStillSendsAgentsToTheLeaderDuringALongApiServerOutage() {
        aLeads();
        lease.away = true;
        live(600);
        assertThat(b.leadership.leaderAddress()).contains("a:7443");
    }

    @Test
    void leaderIsSuspendedDuringAnApiServerOutageAndResumesAfterIt() {
        aLeads();
        lease.away = true;
        live(12);
        assertThat(a.told).containsExactly("leading 1", "suspended");
        assertThat(a.leadership.role()).isEqualTo(LeaderElectionRole.SUSPENDED);
        live(600);
        assertThat(b.leadership.isLeader()).isFalse();
        lease.away = false;
        a.candidate.round();
        assertThat(a.told).containsExactly("leading 1", "suspended", "resumed");
        assertThat(a.nowNanos - a.leadership.sinceNanos())
                .as("the part of the warm-up that it keeps")
                .isEqualTo(45_000_000_000L);
    }

    @Test
    void suspendedLeaderFollowsIfAnotherReplicaHasClaimedTheLeaseAfterAnOutage() {
        aLeads();
        lease.away = true;
        live(60);
        lease.away = false;
        b.candidate.round();
        b.passes(7);
        b.candidate.round();
        a.candidate.round();
        assertThat(b.leadership.isLeader()).isTrue();
        assertThat(a.told).containsExactly("leading 1", "suspended", "following");
    }

    @Test
    void followerThatReadsFirstAfterAnOutageLeavesTheLeaseToTheLeader() {
        aLeads();
        lease.away = true;
        live(60);
        lease.away = false;
        b.candidate.round();
        b.passes(6.9);
        b.candidate.round();
        a.candidate.round();
        assertThat(a.told).containsExactly("leading 1", "suspended", "resumed");
        assertThat(b.told).containsExactly("following");
    }

    @Test
    void followerWhoseReadHungDoesNotCountThatTimeAgainstTheLeader() {
        aLeads();
        b.passes(3);
        lease.beforeRead = () -> b.passes(4.9);
        b.candidate.round();
        assertThat(b.told).containsExactly("following");
    }

    @Test
    void followerTakesOverFromAVanishedLeaderAlthoughEveryThirdReadFails() {
        aLeads();
        for (int second = 1; second <= 22; second++) {
            lease.away = second % 3 == 0;
            b.passes(1);
            b.candidate.round();
        }
        assertThat(b.told).containsExactly("following", "leading 2");
    }

    @Test
    void followerTakesOverFromAVanishedLeaderAlthoughEveryReadIsSlow() {
        aLeads();
        lease.beforeRead = () -> b.passes(4);
        for (int round = 0; round < 4; round++) {
            b.candidate.round();
        }
        assertThat(b.told).containsExactly("following", "leading 2");
    }

    @Test
    void followerThatLosesTheApiServerWithoutALeaderSendsAgentsToTheService() {
        aLeads();
        a.candidate.close();
        lease.beforeRead = () -> lease.away = true;
        b.candidate.round();
        Redirects redirects = new Redirects(b.leadership, "b:7443", new Random(1));
        assertThat(redirects.onAttach().orElseThrow().getLeaderAddress()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3.9, false", "4, true", "4.9, true"})
    void listenerHearsResumedIfTheClaimExpiredDuringARenewal(double seconds, boolean resumed) {
        aLeads();
        a.passes(1);
        lease.beforeWrite = () -> a.passes(seconds);
        a.candidate.round();
        assertThat(a.leadership.isLeader()).isTrue();
        assertThat(a.told).isEqualTo(resumed ? List.of("leading 1", "resumed") : List.of("leading 1"));
    }

    @ParameterizedTest
    @CsvSource({"100, 1, 58", "100, 5, 50", "100, 10, 45", "100, 600, 45", "10, 1, 16"})
    void gapInTheLeadershipHoldsRepairsForTwiceItsLengthUpTo15s(int ledSeconds, int gapSeconds, int warmSeconds) {
        aLeads();
        live(ledSeconds);
        a.passes(5 + gapSeconds);
        a.candidate.round();
        assertThat(a.nowNanos - a.leadership.sinceNanos()).isEqualTo(warmSeconds * 1_000_000_000L);
    }

    @Test
    void stoppingLeaderReleasesTheLeaseAndTheFollowerTakesItInTheNextRound() {
        aLeads();
        a.candidate.close();
        assertThat(a.leadership.isLeader()).isFalse();
        b.passes(2);
        b.candidate.round();
        assertThat(b.told).containsExactly("following", "leading 2");
    }

    @Test
    void stoppingFollowerDoesNotReleaseTheLeadersLease() {
        aLeads();
        b.candidate.close();
        live(30);
        assertThat(a.told).containsExactly("leading 1");
    }

    @Test
    void onlyOneOfTwoReplicasThatClaimTheLeaseAtOnceLeads() {
        lease.beforeWrite = () -> {
            lease.beforeWrite = () -> {};
            b.candidate.round();
        };
        a.candidate.round();
        assertThat(b.leadership.isLeader()).isTrue();
        assertThat(a.leadership.isLeader()).isFalse();
        assertThat(a.told).containsExactly("following");
    }

    @Test
    void leaderKeepsItsTermAfterALeaseRenewalWhoseReplyWasLost() {
        aLeads();
        lease.loseAnswers = true;
        a.passes(1);
        a.candidate.round();
        lease.loseAnswers = false;
        a.passes(1);
        a.candidate.round();
        a.passes(1);
        a.candidate.round();
        assertThat(a.told).containsExactly("leading 1");
        assertThat(a.leadership.isLeader()).isTrue();
    }

    @Test
    void leaseRenewalsWhoseRepliesAreLostDoNotExtendLeadership() {
        aLeads();
        lease.loseAnswers = true;
        for (int i = 0; i < 5; i++) {
            a.passes(2);
            a.candidate.round();
        }
        assertThat(a.leadership.isLeader()).isFalse();
    }

    @Test
    void leaderTermIsNotReusedAfterTheLeaseIsDeleted() {
        aLeads();
        lease.stored = Optional.empty();
        live(8);
        assertThat(a.told).containsExactly("leading 1", "following");
        assertThat(b.told).containsExactly("following", "leading 2");
    }

    @Test
    void restartedLeaderRetakesItsLeaseAtOnceWithANewTerm() {
        aLeads();
        TestingReplica again = new TestingReplica("a", lease, 0);
        again.candidate.round();
        assertThat(again.told).containsExactly("leading 2");
    }

    @Test
    void electionUnderRandomFaultsNeverYieldsTwoLeadersOrAReusedTerm() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            TestingLease shared = new TestingLease();
            TestingReplica[] replicas = {
                new TestingReplica("a", shared, random.nextLong(1L << 50)),
                new TestingReplica("b", shared, -random.nextLong(1L << 50)),
                new TestingReplica("c", shared, 0)
            };
            long lastTerm = 0;
            for (int step = 0; step < 400; step++) {
                // Clocks run up to 10 % too fast or too slow; rounds are left out, answers lost, the API server away.
                double seconds = random.nextDouble() * 2;
                for (int i = 0; i < replicas.length; i++) {
                    replicas[i].passes(seconds * (0.9 + 0.1 * i));
                }
                shared.away = random.nextInt(10) == 0 || step % 100 > 80;
                shared.loseAnswers = random.nextInt(10) == 0;
                TestingReplica one = replicas[random.nextInt(replicas.length)];
                int toldBefore = one.told.size();
                one.candidate.round();
                int leaders = 0;
                for (TestingReplica replica : replicas) {
                    leaders += replica.leadership.isLeader() ? 1 : 0;
                }
                assertThat(leaders).as("leaders, seed %d, step %d", seed, step).isLessThanOrEqualTo(1);
                for (String line : one.told.subList(toldBefore, one.told.size())) {
                    if (line.startsWith("leading")) {
                        long term = Long.parseLong(line.substring("leading ".length()));
                        assertThat(term).as("term, seed %d", seed).isGreaterThan(lastTerm);
                        lastTerm = term;
                    }
                }
            }
            assertThat(lastTerm).as("somebody led, seed %d", seed).isPositive();
        }
    }

    @Test
    void exceptionInTheLeaseClientSuspendsTheLeaderUntilTheNextGoodRound() {
        TestingLease broken = new TestingLease();
        TestingReplica replica = new TestingReplica("a", broken, 0);
        replica.candidate.round();
        broken.beforeWrite = () -> {
            throw new IllegalStateException("a bug");
        };
        replica.passes(11);
        replica.candidate.round();
        broken.beforeWrite = () -> {};
        replica.candidate.round();
        assertThat(replica.told).containsExactly("leading 1", "suspended", "resumed");
    }
}
