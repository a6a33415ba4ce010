package dev.fusebox.operator.health.job.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays outages, bugs and flaky nodes to their ends, with each order of the table carried out. */
class LastingFailuresTest {
    private static final long MINUTE = 60;
    private static final long HOUR = 3_600;

    /** Stands for runs that each take between 20 s and ten minutes. */
    private static final int RANDOM_SECONDS = 0;

    /** Which rank a failure points to. */
    enum Culprit {
        NONE,
        SAME_RANK,
        ANY_RANK;

        Optional<StoryPod> of(StoryCluster cluster, Random random) {
            return switch (this) {
                case NONE -> Optional.empty();
                case SAME_RANK -> Optional.of(cluster.pod(0));
                case ANY_RANK -> Optional.of(cluster.pod(random.nextInt(3)));
            };
        }
    }

    record Outage(int runSeconds, Culprit culprit, int spares, boolean newLeaders) {}

    record Bug(int runSeconds, Culprit culprit, int spares, boolean hasSteps, boolean hasWorked) {}

    static List<Outage> outages() {
        List<Outage> all = new ArrayList<>();
        for (int seconds : List.of(5, 60)) {
            for (Culprit culprit : Culprit.values()) {
                for (int spares : List.of(0, 3)) {
                    all.add(new Outage(seconds, culprit, spares, false));
                    all.add(new Outage(seconds, culprit, spares, true));
                }
            }
        }
        return all;
    }

    static List<Bug> bugs() {
        List<Bug> all = new ArrayList<>();
        for (int seconds : List.of(20, 120, 600, RANDOM_SECONDS)) {
            for (Culprit culprit : Culprit.values()) {
                for (int spares : List.of(0, 1, 3)) {
                    for (boolean hasSteps : List.of(false, true)) {
                        all.add(new Bug(seconds, culprit, spares, hasSteps, false));
                        all.add(new Bug(seconds, culprit, spares, hasSteps, true));
                    }
                }
            }
        }
        return all;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("outages")
    void jobThatHasWorkedRidesOutAnOutageOf45Minutes(Outage outage) {
        StoryCluster cluster = new StoryCluster(outage.spares);
        Random random = new Random(1);
        cluster.crash(HOUR, Optional.of(HOUR), outage.culprit.of(cluster, random));
        long end = cluster.seconds() + 45 * MINUTE;

        while (cluster.seconds() < end && !cluster.hasEnded) {
            if (outage.newLeaders) {
                cluster.job.state = RecoveryState.restored(cluster.job.state.attempts(), true, true);
            }
            cluster.crash(outage.runSeconds, Optional.empty(), outage.culprit.of(cluster, random));
        }

        assertThat(cluster.handOvers).as("hand-overs").isZero();
        assertThat(cluster.evictions).as("evictions").isLessThanOrEqualTo(3);
        assertThat(cluster.longestPauseSeconds).as("longest pause").isBetween(MINUTE, 4 * MINUTE);
        assertThat(cluster.seconds() - end).as("start after the outage").isLessThanOrEqualTo(5 * MINUTE);
    }

    @Test
    void raisedLimitHoldsOverDozensOfFailuresAndThenEndsTheJob() {
        StoryCluster cluster = new StoryCluster(1);
        cluster.job.policy.maxSecondsWithoutProgress((int) (4 * HOUR));
        cluster.crash(HOUR, Optional.of(HOUR), Optional.empty());
        long began = cluster.seconds();

        while (cluster.handOvers == 0 && cluster.seconds() < began + 5 * HOUR) {
            cluster.crash(5, Optional.empty(), Optional.empty());
        }

        assertThat(cluster.job.epoch).isGreaterThan(60);
        assertThat(cluster.longestPauseSeconds).isLessThanOrEqualTo(4 * MINUTE);
        assertThat(cluster.seconds() - began).isBetween(4 * HOUR, 4 * HOUR + 5 * MINUTE);
    }

    @Test
    void tenthOutageIsRiddenOutLikeTheFirst() {
        StoryCluster cluster = new StoryCluster(1);

        for (long outage = 1; outage <= 10; outage++) {
            cluster.crash(HOUR, Optional.of(outage * HOUR), Optional.empty());
            long end = cluster.seconds() + 45 * MINUTE;
            while (cluster.seconds() < end && !cluster.hasEnded) {
                cluster.crash(5, Optional.empty(), Optional.empty());
            }
        }

        assertThat(cluster.handOvers).isZero();
    }

    /** Each run begins at the same checkpoint, and makes one step a second. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugs")
    void bugEndsTheJobWithin90MinutesAndLeavesNoNodeClosed(Bug bug) {
        int seeds = bug.runSeconds == RANDOM_SECONDS || bug.culprit == Culprit.ANY_RANK ? 3 : 1;
        for (int seed = 0; seed < seeds; seed++) {
            StoryCluster cluster = new StoryCluster(bug.spares);
            Random random = new Random(seed);
            if (bug.hasWorked) {
                cluster.crash(
                        2 * HOUR, Optional.of(2 * HOUR).filter(_ -> bug.hasSteps), bug.culprit.of(cluster, random));
            }
            long checkpoint = bug.hasWorked ? 2 * HOUR - 20 : 0;
            long began = cluster.seconds();

            while (!cluster.hasEnded && cluster.seconds() < began + 3 * HOUR) {
                long seconds = bug.runSeconds == RANDOM_SECONDS ? random.nextInt(20, 601) : bug.runSeconds;
                Optional<Long> step = Optional.of(checkpoint + seconds).filter(_ -> bug.hasSteps);
                cluster.crash(seconds, step, bug.culprit.of(cluster, random));
            }

            assertThat(cluster.seconds() - began).as("seconds, seed %d", seed).isLessThanOrEqualTo(90 * MINUTE);
            assertThat(cluster.evictions).as("evictions, seed %d", seed).isLessThanOrEqualTo(3);
            assertThat(cluster.job.nodes.tainted)
                    .as("closed nodes, seed %d", seed)
                    .isEmpty();
        }
    }

    @ParameterizedTest(name = "runs of {0} s")
    @ValueSource(ints = {20, 120, 600})
    void containerThatIsAlwaysKilledEndsTheJobAfterItsLimitAndWithin90Minutes(int runSeconds) {
        StoryCluster cluster = new StoryCluster(1);
        cluster.killContainer(2 * HOUR);
        long began = cluster.seconds();

        while (!cluster.hasEnded && cluster.seconds() < began + 3 * HOUR) {
            cluster.killContainer(runSeconds);
        }

        assertThat(cluster.seconds() - began).isBetween(55 * MINUTE, 90 * MINUTE);
        assertThat(cluster.evictions).isZero();
    }

    @Test
    void containerThatIsKilledEveryFewHoursNeverEndsTheJob() {
        StoryCluster cluster = new StoryCluster(1);

        for (int fault = 0; fault < 100; fault++) {
            cluster.killContainer(3 * HOUR);
        }

        assertThat(cluster.handOvers).isZero();
        assertThat(cluster.longestPauseSeconds).isZero();
    }

    /** The program saves a checkpoint each minute, so each run begins further on than the last. */
    @ParameterizedTest(name = "runs of up to {0} minutes")
    @ValueSource(ints = {9, 15, 60})
    void flakyNodeWithoutASpareIsNeverHandedOverWhileTheJobGetsFurther(int longestMinutes) {
        StoryCluster cluster = new StoryCluster(0);
        Random random = new Random(1);
        long checkpoint = 0;

        for (int fault = 0; fault < 300 && !cluster.hasEnded; fault++) {
            long seconds = random.nextLong(2 * MINUTE, longestMinutes * MINUTE);
            cluster.crash(seconds, Optional.of(checkpoint + seconds), Optional.of(cluster.pod(0)));
            checkpoint += seconds - seconds % MINUTE;
        }

        assertThat(cluster.hasEnded).as("given up").isFalse();
        assertThat(cluster.handOvers).as("hand-overs").isZero();
    }

    @Test
    void movesFromAFlakyNodeWithoutASpareGetRarer() {
        StoryCluster cluster = new StoryCluster(0);

        for (long fault = 1; fault <= 96; fault++) {
            cluster.crash(30 * MINUTE, Optional.of(fault), Optional.of(cluster.pod(0)));
        }

        // In two days, the first two moves are followed by one after 1, 2, 4, 8 and 16 hours.
        assertThat(cluster.evictions).isLessThanOrEqualTo(7);
    }
}
