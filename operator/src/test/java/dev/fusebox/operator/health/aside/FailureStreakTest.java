package dev.fusebox.operator.health.aside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.incident.ProgramFailure;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureStreakTest {
    private final FailureStreak streak = new FailureStreak();
    private long nowNanos;
    private Optional<ProgramFailure> last = Optional.empty();

    /** Each run is SECONDS:ERROR, SECONDS:ERROR:STEP, or only SECONDS for one that a lost pod ends. */
    private void run(String runs) {
        for (String run : runs.split(" ", -1)) {
            String[] parts = run.split(":", -1);
            streak.epochBegins(Map.of("a", nowNanos > 0), nowNanos);
            nowNanos += TimeUnit.SECONDS.toNanos(Long.parseLong(parts[0]));
            Optional<Long> step = Stream.of(parts).skip(2).map(Long::valueOf).findFirst();
            last = Stream.of(parts)
                    .skip(1)
                    .findFirst()
                    .map(error -> new ProgramFailure("a", 1, error.equals("killed"), error, step));
            streak.update(last, nowNanos);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3, 605:disk 620:disk 590:disk",
        "1, 605:disk 605:nan",
        "1, 605:disk 1200:disk",
        "1, 3600:disk 3600:disk",
        "2, 605:disk 605 605:disk",
        "1, 20:nccl 36000 20:nccl",
        "0, 605 605",
        "2, 9000:disk:7 20:nan:7",
        "1, 605:disk:7 605:disk:8"
    })
    void failureCountsOnlyWithEvidenceThatItGotNoFurther(int length, String runs) {
        run(runs);
        assertThat(streak.length()).isEqualTo(length);
    }

    @ParameterizedTest
    @CsvSource({
        "true, 600:nan 2:gpg",
        "true, 600 2:gpg",
        "false, 600:nan 2:nan",
        "false, 600:nan 700:gpg",
        "false, 600:nan 2:killed",
        "false, 600:nan:5 20:disk:6",
        "false, 600:nan 600:nan 2:gpg"
    })
    void onlyAFirstRestartThatFailsSoonerWithAnotherErrorNeedsANewContainer(boolean needs, String runs) {
        run(runs);
        assertThat(streak.firstRestartFailed("a", last.orElseThrow())).isEqualTo(needs);
    }
}
