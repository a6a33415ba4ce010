package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs each pair of faults once. {@code -Dfusebox.world.seeds=FIRST-LAST} chooses other seeds; one alone is printed. */
class SeedsTest {
    @TestFactory
    Stream<DynamicTest> everyPairOfFaultsIsRepairedInTimeWithoutAWrongAction() {
        String[] range = System.getProperty("fusebox.world.seeds", "0-" + (Seed.PAIRS.size() - 1))
                .split("-", -1);
        return IntStream.rangeClosed(Integer.parseInt(range[0]), Integer.parseInt(range[range.length - 1]))
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> {
                    Seed run = Seed.run(seed);
                    if (range.length == 1) {
                        System.out.println(run.timeline());
                    }
                    assertThat(run.violations())
                            .as("seed %d, %s", seed, run.faults())
                            .isEmpty();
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
