package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs unattended jobs through lasting faults. {@code -Dfusebox.world.unattended=FIRST-LAST} chooses other seeds. Single
 * seeds, with commas between them, are printed with their timelines.
 */
class UnattendedSeedsTest {
    private static final int PROGRESS_SEEDS = 100;
    private static final Path FAILED = Path.of("target/failed-seeds");

    @Test
    void unattendedJobRunsAgainWithNoRankTwiceAndNoWorkingPodRemoved() {
        String chosen = System.getProperty("fusebox.world.unattended", "0-15");
        int[] numbers =
                Stream.of(chosen.split("[-,]", -1)).mapToInt(Integer::parseInt).toArray();
        if (chosen.contains("-")) {
            run(IntStream.rangeClosed(numbers[0], numbers[1]).parallel(), world -> {});
        } else {
            run(IntStream.of(numbers), world -> System.out.println(world.timeline()));
        }
    }

    @Test
    @Tag("long")
    void unattendedJobRunsAgainAfterEachPairOfFaults() {
        run(IntStream.range(0, UnattendedSeed.PAIRS).parallel(), world -> {});
    }

    @Test
    void unattendedJobRepeatsTheSameTimelineForTheSameSeed() {
        List<String> timelines = new ArrayList<>();
        new UnattendedSeed(0).run(world -> timelines.add(world.timeline()));
        new UnattendedSeed(0).run(world -> timelines.add(world.timeline()));

        assertThat(timelines.getFirst()).contains("NODE_LOST").isEqualTo(timelines.getLast());
    }

    private static void run(IntStream seeds, Consumer<World> atEnd) {
        AtomicInteger done = new AtomicInteger();
        Map<Boolean, List<UnattendedSeed.Outcome>> byPassed = seeds.mapToObj(seed -> run(seed, atEnd, done))
                .collect(Collectors.partitioningBy(run -> run.violations().isEmpty()));
        List<UnattendedSeed.Outcome> failed = byPassed.getOrDefault(false, List.of());

        System.out.println(done + " seeds of unattended jobs, " + failed.size() + " failed");
        printTimes(byPassed.getOrDefault(true, List.of()));
        assertThat(done).as("the number of seeds").hasPositiveValue();
        assertThat(failed.stream().map(UnattendedSeed.Outcome::seed))
                .as("the failed seeds")
                .isEmpty();
    }

    private static UnattendedSeed.Outcome run(int seed, Consumer<World> atEnd, AtomicInteger done) {
        List<World> ended = new ArrayList<>();
        UnattendedSeed.Outcome outcome = new UnattendedSeed(seed).run(atEnd.andThen(ended::add));
        if (!outcome.violations().isEmpty()) {
            System.out.println(outcome);
            keep(seed, ended.getFirst().timeline());
        }
        int count = done.incrementAndGet();
        if (count % PROGRESS_SEEDS == 0) {
            System.out.println(count + " seeds are done");
        }
        return outcome;
    }

    private static void keep(int seed, String timeline) {
        try {
            Files.writeString(Files.createDirectories(FAILED).resolve(seed + ".txt"), timeline);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void printTimes(List<UnattendedSeed.Outcome> passed) {
        List<UnattendedSeed.Outcome> sorted = passed.stream()
                .filter(run -> run.stalled().isEmpty())
                .sorted(Comparator.comparingDouble(UnattendedSeed.Outcome::seconds))
                .toList();
        passed.stream()
                .flatMap(run -> run.stalled().stream())
                .collect(Collectors.groupingBy(why -> why, TreeMap::new, Collectors.counting()))
                .forEach((why, count) -> System.out.println(count + " jobs do not work again: " + why));
        System.out.println(sorted.size() + " jobs work again");
        System.out.println(
                passed.stream().filter(UnattendedSeed.Outcome::excused).count()
                        + " jobs ran on unheard while Kubernetes replaced their pods");
        if (!sorted.isEmpty()) {
            System.out.printf(
                    "from the first fault until all ranks work: median %.0f s, 99 %% %.0f s, at most %.0f s (seed %d)%n",
                    sorted.get(sorted.size() / 2).seconds(),
                    sorted.get(sorted.size() * 99 / 100).seconds(),
                    sorted.getLast().seconds(),
                    sorted.getLast().seed());
        }
    }
}
