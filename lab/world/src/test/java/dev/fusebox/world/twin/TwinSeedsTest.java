package dev.fusebox.world.twin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares jobs with their twins. {@code -Dfusebox.world.twins=FIRST-LAST} chooses other seeds, and {@code
 * -Dfusebox.world.profile} one profile. A single seed is printed with its timelines.
 */
class TwinSeedsTest {
    static Stream<String> profiles() {
        return Stream.of(System.getProperty("fusebox.world.profile", "unattended,training")
                .split(","));
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void noJobFaresWorseThanWithoutFusebox(String profile) {
        String[] range = System.getProperty("fusebox.world.twins", "0-" + (TwinFault.values().length - 1))
                .split("-", -1);
        Consumer<String> timelines = range.length == 1 ? System.out::println : timeline -> {};

        List<Comparison> all = IntStream.rangeClosed(
                        Integer.parseInt(range[0]), Integer.parseInt(range[range.length - 1]))
                .parallel()
                .mapToObj(seed -> Comparison.run(Plot.draw(seed), profile, timelines))
                .toList();

        print(profile, all);
        assertThat(all).isNotEmpty();
        assertThat(all.stream().filter(one -> !one.passes()).map(one -> one.plot()
                        .seed()))
                .as("the failed seeds")
                .isEmpty();
    }

    private static void print(String profile, List<Comparison> all) {
        all.stream().filter(one -> !one.passes()).forEach(System.out::println);
        System.out.println(all.size() + " seeds under " + profile + ": "
                + all.stream()
                        .collect(Collectors.groupingBy(
                                one -> one.verdict()
                                        + one.excuse().map(kind -> " " + kind).orElse(""),
                                TreeMap::new,
                                Collectors.counting())));
        int[] later = all.stream()
                .flatMapToInt(one -> one.laterSeconds().stream())
                .sorted()
                .toArray();
        IntStream.of(1, 10, 50, 90, 99, 100)
                .filter(percent -> later.length > 0)
                .forEach(percent -> System.out.printf(
                        "percentile %d of the %d that both complete: %+d s%n",
                        percent, later.length, later[(later.length - 1) * percent / 100]));
    }
}
