package dev.fusebox.operator.health.job.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.TestingPod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What counts as further is told in the stories. These tests are about how the record is kept, and the pauses that follow from it. */
class AttemptsTest {
    @Test
    void countsOutliveTheEntriesThatAreDropped() {
        Attempts attempts = Attempts.EMPTY.with(failure(1, 9, "nan"));
        for (int epoch = 2; epoch <= 40; epoch++) {
            attempts = attempts.with(failure(epoch, 8, "nan"));
        }

        assertThat(attempts.entries()).hasSize(Attempts.MAX_ENTRIES);
        assertThat(attempts.streak()).isEqualTo(40);
        assertThat(attempts.highestStep()).contains(9L);
        assertThat(attempts.of(24)).isEmpty();
    }

    @Test
    void longStretchKeepsItsFirstSixRunsAndTheNewest() {
        Attempts attempts = withRestarts(Attempts.EMPTY, 1, 16);
        assertThat(epochs(attempts)).hasSize(16);

        assertThat(epochs(withRestarts(attempts, 17, 40)))
                .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 31L, 32L, 33L, 34L, 35L, 36L, 37L, 38L, 39L, 40L);
    }

    @Test
    void runThatHasLedToAnEvictionIsKept() {
        Attempts attempts = withRestarts(Attempts.EMPTY, 1, 9).withRung(9, Rung.ANOTHER_NODE);

        attempts = withRestarts(attempts, 10, 40);

        assertThat(Stretch.of(attempts).evictions()).isEqualTo(1);
    }

    @Test
    void newestRunsAreKeptWhenAllHaveLedToHandOvers() {
        Attempts attempts = Attempts.EMPTY;
        for (int epoch = 1; epoch <= 40; epoch++) {
            attempts = attempts.with(failure(epoch, 5, "nan")).withRung(epoch, Rung.HAND_OVER);
        }

        assertThat(epochs(attempts))
                .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 35L, 36L, 37L, 38L, 39L, 40L);
    }

    @Test
    void runThatShowsWorkIsKeptButDoesNotJoinALaterStretch() {
        Attempts attempts = Attempts.EMPTY.with(failure(1, 3_600, 1, "nan")).withRung(1, Rung.RESTART);
        for (int epoch = 2; epoch <= 20; epoch++) {
            attempts = attempts.with(failure(epoch, epoch, "nan")).withRung(epoch, Rung.RESTART);
        }

        attempts = withRestarts(attempts, 21, 60);

        assertThat(attempts.hasWorked()).isTrue();
        assertThat(epochs(attempts)).startsWith(1L, 20L, 21L);
        assertThat(Stretch.of(attempts).attempts().map(Attempt::epoch)).startsWith(20L);
        // The rules also ask about the record before the newest run, which has one entry less.
        assertThat(Stretch.of(attempts.before(failure(60, 5, "nan"))).attempts().map(Attempt::epoch))
                .startsWith(20L);
    }

    @Test
    void firstRunStaysInTheStretchWhenNoRunAfterItWasDropped() {
        Attempts attempts = withRestarts(Attempts.EMPTY, 1, 40);
        Attempts withUnusedEpoch = withRestarts(withRestarts(Attempts.EMPTY, 1, 1), 3, 15);

        assertThat(Stretch.of(attempts).runs()).hasSize(16);
        assertThat(Stretch.of(withUnusedEpoch).runs()).hasSize(14);
    }

    @Test
    void pausesDoubleThreeTimesAndVaryByAFifth() {
        Map<Integer, Integer> secondsByFailures = Map.of(5, 25, 6, 50, 7, 100, 8, 200, 9, 200, 40, 200);

        secondsByFailures.forEach((failures, seconds) -> {
            Attempts earlier = withRestarts(Attempts.EMPTY, 1, failures - 1);
            LongSummaryStatistics pauses = LongStream.range(0, 100)
                    .map(second -> pauseSeconds(earlier, failures, Instant.ofEpochSecond(second)))
                    .summaryStatistics();

            assertThat(pauses.getMin()).isEqualTo(seconds * 4L / 5);
            assertThat(pauses.getMax()).isEqualTo(seconds * 6L / 5);
        });
    }

    /** Returns the time from the start of a run that fails at that time to the start of the next. */
    private static long pauseSeconds(Attempts earlier, long epoch, Instant at) {
        Attempt like = failure(epoch, 5, "nan");
        Attempts attempts =
                earlier.with(new Attempt(epoch, at, like.end(), like.run(), like.failure(), like.suspect()));
        Instant end = new Patience(attempts, Stretch.of(attempts), 3_300).pauseEnd();
        return Duration.between(at, end).toSeconds() + like.run().seconds();
    }

    private static Attempts withRestarts(Attempts earlier, int firstEpoch, int lastEpoch) {
        Attempts attempts = earlier;
        for (int epoch = firstEpoch; epoch <= lastEpoch; epoch++) {
            attempts = attempts.with(failure(epoch, 5, "nan")).withRung(epoch, Rung.RESTART);
        }
        return attempts;
    }

    private static List<Long> epochs(Attempts attempts) {
        return attempts.entries().stream().map(entry -> entry.attempt().epoch()).toList();
    }

    @Test
    void lateReportRevisesAnAttemptAndKeepsItsPlaceAndRung() {
        Attempt revised = failure(2, 5, "disk");
        Attempts attempts = Attempts.EMPTY
                .with(failure(1, 5, "disk"))
                .with(failure(2, 6, "nan"))
                .withRung(2, Rung.NEW_POD)
                .with(unanswered("a"))
                .with(unanswered("b"))
                .with(unanswered("a"))
                .with(revised)
                .withRung(2, Rung.RESTART);

        assertThat(attempts.entries())
                .extracting(Attempts.Entry::attempt)
                .containsExactly(failure(1, 5, "disk"), revised, unanswered("a"), unanswered("b"));
        assertThat(attempts.of(2).orElseThrow().next()).contains(Rung.NEW_POD);
        assertThat(attempts.streak()).isEqualTo(2);
    }

    private static Attempt failure(long epoch, long step, String error) {
        return failure(epoch, 9, step, error);
    }

    private static Attempt failure(long epoch, long seconds, long step, String error) {
        return new Attempt(
                epoch,
                Instant.EPOCH,
                Attempt.End.FAILED,
                new Attempt.Run(seconds, Optional.of(step), false),
                new Attempt.Failure(error.hashCode(), 1, Optional.empty()),
                Optional.empty());
    }

    private static Attempt unanswered(String pod) {
        return Attempt.unanswered(
                2, Instant.EPOCH, new TestingPod(pod).named(pod).fact());
    }
}
