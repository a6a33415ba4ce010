package dev.fusebox.world.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.ExpectedFailures;
import dev.fusebox.world.KnownFault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares jobs with their twins. {@code -Dfusebox.world.twins=FIRST-LAST} chooses other seeds, which must keep the
 * promised bound, and {@code -Dfusebox.world.profile} one profile. {@code -Dfusebox.world.own=true} keeps only the
 * seeds with a fault of Fusebox, and {@code -Dfusebox.world.manifest} gives all seeds one {@link Manifest}. A single
 * seed is printed with its timelines.
 */
class TwinSeedsTest {
    /** CI runs one seed for each first fault, and all that are marked here. */
    private static final Map<Integer, KnownFault> UNDER_UNATTENDED =
            Map.of(28, KnownFault.LATE_RESTART_WITHOUT_OPERATOR, 90858, KnownFault.LATE_RESTART_WITHOUT_OPERATOR);

    private static final Map<Integer, KnownFault> UNDER_TRAINING = Map.of(
            6,
            KnownFault.RESTART_WAITS_FOR_AGENT,
            28,
            KnownFault.LATE_RESTART_WITHOUT_OPERATOR,
            27,
            KnownFault.POD_WAITS_FOR_OPERATOR,
            33,
            KnownFault.TRAINING_MOVES_NO_POD,
            12179,
            KnownFault.TRAINING_MOVES_NO_POD);

    /**
     * CI runs these too: a dead link in a job that must stay in one pool, a crash on a cordoned node beside a node that
     * the job does not fit, a job without steps whose bug strikes at another time in each run, a flaky GPU
     * without a spare node, a silent pause during an outage of the operator, and four outages soon after a job's start.
     */
    private static final List<Integer> RARE_CASES =
            List.of(12179, 17230, 49671, 177263, 5278, 920913, 921071, 921925, 922277);

    static Stream<String> profiles() {
        return Stream.of(System.getProperty("fusebox.world.profile", "unattended,training")
                .split(","));
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void noJobFaresWorseThanWithoutFusebox(String profile) {
        Map<Integer, KnownFault> marks = profile.equals("training") ? UNDER_TRAINING : UNDER_UNATTENDED;
        int[] seeds = Optional.ofNullable(System.getProperty("fusebox.world.twins"))
                .map(chosen -> chosen.split("-", -1))
                .map(ends -> IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])))
                .orElseGet(() -> IntStream.concat(
                        IntStream.concat(
                                IntStream.range(0, TwinFault.DRAWN.size()),
                                RARE_CASES.stream().mapToInt(Integer::intValue)),
                        marks.keySet().stream().mapToInt(Integer::intValue)))
                .distinct()
                .sorted()
                .toArray();
        Consumer<String> timelines = seeds.length == 1 ? System.out::println : timeline -> {};
        List<Comparison> all = IntStream.of(seeds)
                .parallel()
                .mapToObj(seed -> Boolean.getBoolean("fusebox.world.own")
                        ? Plot.withFaultOfFusebox(seed)
                        : Optional.of(Plot.draw(seed)))
                .flatMap(Optional::stream)
                .map(plot -> Comparison.run(plot, profile, timelines))
                .toList();

        print(profile, all);
        if (System.getProperty("fusebox.world.twins") == null) {
            new ExpectedFailures<>(marks).judge(all, one -> one.plot().seed(), Comparison::passes);
        } else {
            assertThat(all).isNotEmpty();
            assertThat(all.stream().filter(one -> !one.keepsThePromise()))
                    .as("the seeds that break the promise")
                    .isEmpty();
        }
    }

    /** A wait for room, a wait without an operator, and a hang beside a health checker. */
    @ParameterizedTest
    @ValueSource(ints = {25, 90858, 7205})
    void skippingIdleTimeChangesNeitherTheVerdictNorTheOperatorsActions(int seed) {
        Comparison whole = Comparison.run(Plot.draw(seed), "unattended", false, timeline -> {});
        Comparison skipping = Comparison.run(Plot.draw(seed), "unattended", true, timeline -> {});

        assertThat(skipping.verdict()).isEqualTo(whole.verdict());
        assertThat(skipping.actions()).isEqualTo(whole.actions());
    }

    private static long count(List<Comparison> all, Comparison.Verdict verdict, int lostSecondsMore) {
        return all.stream()
                .filter(one -> one.verdict() == verdict && one.lostSeconds() - one.twinsLostSeconds() > lostSecondsMore)
                .count();
    }

    private static void print(String profile, List<Comparison> all) {
        all.stream().filter(one -> !one.passes() || one.excuse().isPresent()).forEach(System.out::println);
        System.out.println(all.size() + " seeds under " + profile + ": "
                + all.stream()
                        .collect(Collectors.groupingBy(
                                one -> one.verdict()
                                        + one.excuse()
                                                .map(kind -> ", excused by " + kind)
                                                .orElse(""),
                                TreeMap::new,
                                Collectors.counting())));
        Causes.print(all.stream()
                .filter(one -> !one.passes())
                .map(one -> one.plot().events().stream().map(Plot.Event::fault).toList()));
        System.out.printf(
                "passed, but: %d alike are over a minute later; %d that neither completes lose over ten minutes more%n",
                count(all, Comparison.Verdict.ALIKE, 60), count(all, Comparison.Verdict.NEITHER_COMPLETES, 600));
        System.out.println("later by more than ten minutes and one start for each fault: "
                + all.stream()
                        .filter(Comparison::exceedsTheBound)
                        .map(one -> one.plot().seed())
                        .toList());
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
