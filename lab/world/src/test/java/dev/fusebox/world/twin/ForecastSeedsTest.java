package dev.fusebox.world.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.twin.ForecastSeed.Result;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares forecasts with outcomes. {@code -Dfusebox.world.forecasts=FIRST-LAST} chooses other seeds. */
class ForecastSeedsTest {
    private static final int DEFAULT_SEEDS = 60;

    @Test
    void everyPromisedRecoveryAndSaveComesAndFewForecastsAreUnknown() {
        String[] range = System.getProperty("fusebox.world.forecasts", "0-" + (DEFAULT_SEEDS - 1))
                .split("-", -1);
        List<Result> all = IntStream.rangeClosed(Integer.parseInt(range[0]), Integer.parseInt(range[range.length - 1]))
                .parallel()
                .mapToObj(ForecastSeedsTest::run)
                .toList();
        List<Result> broken =
                all.stream().filter(one -> one.breach().isPresent()).toList();
        broken.forEach(System.out::println);
        System.out.println(all.size() + " seeds of forecasts: "
                + all.stream()
                        .collect(Collectors.groupingBy(
                                one -> one.fault() + " " + one.outcome() + (one.promisesSave() ? " with a save" : ""),
                                TreeMap::new,
                                Collectors.counting())));

        assertThat(broken).extracting(Result::seed).as("the broken promises").isEmpty();
        if (all.size() >= DEFAULT_SEEDS) {
            assertThat(all)
                    .filteredOn(one -> one.outcome().equals("Unknown"))
                    .hasSizeLessThanOrEqualTo(all.size() / 10);
            assertThat(all)
                    .anyMatch(Result::promisesSave)
                    .filteredOn(one -> ForecastSeed.PROMISES.contains(one.outcome()))
                    .extracting(Result::fault)
                    .containsAll(ForecastSeed.FAULTS);
        }
    }

    @Test
    void jobSetWithOneRestartIsPromisedAMoveFromABadNodeAndGetsIt() {
        assertThat(run(340))
                .extracting(Result::fault, Result::outcome, Result::breach)
                .containsExactly("BadNode", "Move", Optional.empty());
    }

    private static Result run(int number) {
        try (ForecastSeed seed = new ForecastSeed(number)) {
            return seed.run();
        }
    }
}
