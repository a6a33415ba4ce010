package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.fault.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The pairs of faults under a hard lease. Repairs are paused, so each fault heals, and its pod comes back. */
class HardLeaseSeedsTest {
    private static final int KINDS = Fault.ofOnePod().size();

    /** With this step, each kind of fault comes first in one pair, and second in another. */
    private static final int SAMPLE_STEP = KINDS - 1;

    static IntStream sample() {
        return IntStream.range(0, KINDS * KINDS).filter(seed -> seed % SAMPLE_STEP == 0);
    }

    static IntStream others() {
        return IntStream.range(0, KINDS * KINDS).filter(seed -> seed % SAMPLE_STEP != 0);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("others")
    void noRankRunsTwiceAfterEveryOtherPairOfFaults(int seed) throws IOException {
        noRankRunsTwiceAfterTwoFaultsOfOnePod(seed);
    }

    @ParameterizedTest
    @MethodSource("sample")
    void noRankRunsTwiceAfterTwoFaultsOfOnePod(int seed) throws IOException {
        PairSeed run = PairSeed.run(seed, "'podAction':'None','replace':true,'pauseRequests':['test']");

        Path traces = Files.createDirectories(ShortFenceTest.TRACES);
        Files.writeString(traces.resolve(seed + ".trace"), run.job().traces());
        assertThat(run.violations()).as(run::timeline).isEmpty();
    }
}
