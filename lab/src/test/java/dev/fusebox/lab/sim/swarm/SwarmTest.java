package dev.fusebox.lab.sim.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.lab.CommandRun;
import dev.fusebox.lab.sim.ScenarioRun;
import dev.fusebox.lab.sim.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SwarmTest {
    /** Set {@code -Dfusebox.swarm.seeds=N} to change the number of seeds. */
    private static final long SEEDS = Long.getLong("fusebox.swarm.seeds", 50);

    @Test
    void noInvariantIsViolatedInRandomFaultScenarios() {
        assertThat(violated(SEEDS, RandomScenario::of))
                .as("seeds to repeat with ./fusebox lab swarm --timeline --seeds N..N")
                .isEmpty();
    }

    /** These groups are no full mesh: news of a member spreads only through its neighbours. */
    @Test
    void noInvariantIsViolatedInRandomScenariosOfGroupsTooLargeForAFullMesh() {
        assertLargeGroupsViolateNothing(Math.max(1, SEEDS / 25));
    }

    @Test
    @Tag("long")
    void noInvariantIsViolatedInTwelveRandomScenariosOfLargeGroups() {
        assertLargeGroupsViolateNothing(12);
    }

    private static void assertLargeGroupsViolateNothing(long seeds) {
        assertThat(violated(seeds, seed -> RandomScenario.of(seed, 65, 80)))
                .as("seeds to repeat with ./fusebox lab swarm --timeline --members 65..80 --seeds N..N")
                .isEmpty();
    }

    @Test
    @Tag("long")
    void noInvariantIsViolatedInHundredsOfRandomScenarios() {
        assertThat(violated(300, RandomScenario::of)).isEmpty();
    }

    /**
     * In 954 a lone vote is lost on its way to the other observer. In 1103 the only peer of a suspended host leaves. In
     * 3274 the only helper answers just after the round. In 2279 and 8258 a lone observer loses its link to the
     * subject, and packets to its helper.
     */
    @ParameterizedTest
    @ValueSource(longs = {954, 1103, 3274, 2279, 8258, 9662})
    void noInvariantIsViolatedForSeedsKnownToProduceRareScenarios(long seed) {
        assertThat(ScenarioRun.of(RandomScenario.of(seed), seed).invariantsViolated())
                .isEmpty();
    }

    private static List<String> violated(long seeds, LongFunction<Scenario> scenario) {
        return LongStream.rangeClosed(1, seeds)
                .parallel()
                .mapToObj(seed -> ScenarioRun.of(scenario.apply(seed), seed))
                .filter(report -> !report.invariantsViolated().isEmpty())
                .map(report -> report.seed() + ": " + report.invariantsViolated())
                .toList();
    }

    @Test
    void randomScenariosCoverTheKindsOfFaultAndARangeOfGroupSizes() {
        var scenarios =
                LongStream.rangeClosed(1, 500).mapToObj(RandomScenario::of).toList();

        assertThat(scenarios.stream().flatMap(s -> s.faults().stream()).map(f -> f.kind()))
                .contains(
                        "crash",
                        "kill",
                        "restart",
                        "pause",
                        "suspend",
                        "blink",
                        "starve",
                        "dropIngress",
                        "dropEgress",
                        "link",
                        "partition",
                        "delay",
                        "clock",
                        "lie",
                        "signal",
                        "leave",
                        "application",
                        "join",
                        "operator");
        assertThat(scenarios.stream().map(Scenario::members)).contains(2, 3, 8, 15, 16);
    }

    @Test
    void timedFaultsOfARandomScenarioEndAtLeast35SecondsBeforeTheRunEnds() {
        for (long seed = 1; seed <= 500; seed++) {
            Scenario scenario = RandomScenario.of(seed);
            assertThat(scenario.faults()).allMatch(f -> f.atNanos() < scenario.durationNanos() - 35_000_000_000L);
            assertThat(scenario.faults().stream()
                            .filter(f -> f.untilNanos() < Long.MAX_VALUE)
                            .toList())
                    .allMatch(f -> f.untilNanos() <= scenario.durationNanos() - 35_000_000_000L);
        }
    }

    @Test
    void swarmCommandUsesTheRequestedGroupSizeAndRejectsOneOutOfRange() {
        CommandRun run = CommandRun.of("", "swarm", "--seeds", "5..5", "--members", "20..20", "--timeline");

        assertThat(run.out()).contains("members=20,");
        assertThat(CommandRun.of("", "swarm", "--seeds", "5..5", "--members", "1..3")
                        .err())
                .contains("--members must be within 2..1000, not 1..3");
    }

    @Test
    void swarmCommandWritesOneLineWithAHashPerSeedToItsOutputFile(@TempDir Path folder) throws IOException {
        Path out = folder.resolve("swarm.txt");

        CommandRun run = CommandRun.of("", "swarm", "--seeds", "2..3", "--out", out.toString(), "--workers", "1");

        assertThat(run.out()).contains("2 seeds, ");
        assertThat(Files.readAllLines(out)).hasSize(2).allMatch(l -> l.matches("[23] [0-9a-f]{16} [0-9]+"));
    }
}
