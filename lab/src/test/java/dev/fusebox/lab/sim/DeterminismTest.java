package dev.fusebox.lab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.lab.sim.report.JsonReport;
import dev.fusebox.lab.sim.swarm.RandomScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeterminismTest {
    private static final String SCENARIO = """
            members: 6
            nodes: 3
            duration: 30s
            network: {loss: 0.05, duplicate: 0.01, reorder: 0.01}
            faults:
            - {at: 10s, crash: [m3]}
            - {at: 20s, restart: [m3]}
            """;

    @Test
    void simulationGivesTheSameReportForTheSameSeed() {
        assertThat(JsonReport.line(Scenarios.run(SCENARIO, 4))).isEqualTo(JsonReport.line(Scenarios.run(SCENARIO, 4)));
    }

    @Test
    void simulationGivesADifferentEventHashForEachSeed() {
        assertThat(List.of(1, 2, 3, 4).stream()
                        .map(seed -> Scenarios.run(SCENARIO, seed).hash())
                        .toList())
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void randomScenarioAndItsSimulationAreRepeatableForTheSameSeed(long seed) {
        assertThat(RandomScenario.of(seed)).isEqualTo(RandomScenario.of(seed));
        assertThat(ScenarioRun.of(RandomScenario.of(seed), seed).hash())
                .isEqualTo(ScenarioRun.of(RandomScenario.of(seed), seed).hash());
    }

    /** The iteration order of the JDK's sets and maps differs between JVMs; a run must not depend on it. */
    @Test
    void simulationGivesTheSameReportInASeparateJvmProcess(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("s.yaml"), SCENARIO);
        Path output = folder.resolve("report.json");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "dev.fusebox.lab.Lab",
                        "sim",
                        file.toString(),
                        "--seed",
                        "4",
                        "--json")
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES))
                    .as("the process has ended")
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        String line = Files.readString(output).strip();

        assertThat(process.exitValue()).isZero();
        assertThat(line).isEqualTo(JsonReport.line(Scenarios.run(SCENARIO, 4)));
    }

    @Test
    void changingALaterFaultLeavesTheEarlierSimulationTimelineUnchanged() {
        String other = SCENARIO.replace("- {at: 20s, restart: [m3]}", "- {at: 20s, pause: [m1]}");

        assertThat(before20s(Scenarios.timeline(SCENARIO, 4))).isEqualTo(before20s(Scenarios.timeline(other, 4)));
    }

    private static String before20s(String timeline) {
        return timeline.lines()
                .filter(l -> Double.parseDouble(l.strip().split(" ", 2)[0]) < 20_000)
                .collect(Collectors.joining("\n"));
    }
}
