package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.fusebox.world.fault.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Runs jobs through pairs of faults, and writes their supervisors' traces for the replay in Go.
 * {@code -Dfusebox.world.pairs=FIRST-LAST} chooses other seeds; one alone is printed.
 */
class PairSeedsTest {
    private static final Path TRACES = Path.of("target/traces");
    private static final int TRACED_SEEDS = 1_000;

    @Test
    void noRankRunsTwiceAfterTwoFaultsOfOnePod() throws IOException {
        int pairs = Fault.ofOnePod().size() * Fault.ofOnePod().size();
        String[] range =
                System.getProperty("fusebox.world.pairs", "0-" + (pairs - 1)).split("-", -1);
        int first = Integer.parseInt(range[0]);
        int last = Integer.parseInt(range[range.length - 1]);
        assertThat(first).as("the first seed").isLessThanOrEqualTo(last);
        MoreFiles.deleteDirectoryContents(Files.createDirectories(TRACES), RecursiveDeleteOption.ALLOW_INSECURE);

        List<String> failures = IntStream.rangeClosed(first, last)
                .parallel()
                .mapToObj(seed -> failure(seed, seed - first < TRACED_SEEDS, first == last))
                .flatMap(Optional::stream)
                .toList();

        assertThat(failures).as("%d failed seeds", failures.size()).isEmpty();
    }

    private static Optional<String> failure(int seed, boolean traced, boolean printed) {
        try {
            PairSeed run = PairSeed.run(seed);
            if (traced) {
                Files.writeString(TRACES.resolve(seed + ".trace"), run.job().traces());
            }
            if (printed) {
                System.out.println(run.timeline());
            } else if (run.job().referee.metKnownLimit()) {
                System.out.println("seed " + seed + " meets a known limit: " + run.faults());
            }
            return run.violations().isEmpty() ? Optional.empty() : Optional.of(run.toString());
        } catch (IOException | RuntimeException | AssertionError thrown) {
            throw new AssertionError("seed " + seed + " threw", thrown);
        }
    }

    @Test
    void noRankRunsTwiceWhenThePodCollectorRemovesAPodThatStillRuns() {
        PairSeed run = PairSeed.run(8017);

        assertThat(run.timeline())
                .containsSubsequence("the pod collector removes", "gets SIGKILL", "in epoch 2 starts");
        assertThat(run.violations()).isEmpty();
    }

    @Test
    void noRankRunsTwiceWhenAPodIsDeletedByForceAndItsAgentCannotHearOfIt() {
        PairSeed run = PairSeed.run(5964);

        assertThat(run.timeline()).contains("PodForceDeleted").doesNotContain("a known limit");
        assertThat(run.violations()).isEmpty();
    }

    @Test
    void noRankRunsTwiceWhenTheAgentOfACutOffPodStalls() {
        PairSeed run = PairSeed.run(1395);

        assertThat(run.timeline())
                .containsSubsequence(
                        "NodeCutOff", "AgentStopped", "gets SIGKILL", "LEASE_EXPIRED", "in epoch 2 starts");
        assertThat(run.violations()).isEmpty();
    }
}
