package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each seed runs a pair of faults. {@code -Dfusebox.world.seeds=FIRST-LAST} chooses other seeds; one alone is printed. */
class SeedsTest {
    private static final int SAMPLE_STEP = 7;

    @TestFactory
    Stream<DynamicTest> sampleOfPairsIsRepairedInTimeWithoutAWrongAction() {
        String chosen = System.getProperty("fusebox.world.seeds");
        if (chosen == null) {
            return tests(IntStream.range(0, Seed.PAIRS.size()).filter(seed -> seed % SAMPLE_STEP == 0), false);
        }
        String[] range = chosen.split("-", -1);
        int last = Integer.parseInt(range[range.length - 1]);
        return tests(IntStream.rangeClosed(Integer.parseInt(range[0]), last), range.length == 1);
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> everyPairOfFaultsIsRepairedInTimeWithoutAWrongAction() {
        return tests(IntStream.range(0, Seed.PAIRS.size()), false);
    }

    private static Stream<DynamicTest> tests(IntStream seeds, boolean printed) {
        return seeds.mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> {
            Seed run = Seed.run(seed);
            if (printed) {
                System.out.println(run.timeline());
            }
            assertThat(run.violations()).as("seed %d, %s", seed, run.faults()).isEmpty();
        }));
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {3379, 5744})
    void nodeThatComesBackWhileItsRepairWaitsForASlowApiServerIsLeftAlone(int seed) {
        Seed run = Seed.run(seed);
        assertThat(run.faults()).contains("ApiServerSlow");
        assertThat(run.violations()).isEmpty();
    }

    @Test
    void simulatedClusterRepeatsTheSameTimelineForTheSameSeed() {
        assertThat(Seed.run(15).timeline())
                .contains("the operator")
                .isEqualTo(Seed.run(15).timeline());
    }
}
