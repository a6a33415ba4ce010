package dev.fusebox.operator.health.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.roster.TestingPod;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What counts as further is told in the stories. These tests are about how the record is kept. */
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
        return new Attempt(
                epoch,
                Instant.EPOCH,
                Attempt.End.FAILED,
                new Attempt.Run(9, Optional.of(step), false),
                new Attempt.Failure(error.hashCode(), 1, Optional.empty()),
                Optional.empty());
    }

    private static Attempt unanswered(String pod) {
        return Attempt.unanswered(
                2, Instant.EPOCH, new TestingPod(pod).named(pod).fact());
    }
}
