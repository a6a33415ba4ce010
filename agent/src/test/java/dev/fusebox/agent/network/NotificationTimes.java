package dev.fusebox.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how soon the survivors of 16 agents are notified of a kill and of a cut. A measurement, so its name keeps it
 * out of the test suite. {@code -Dhomes=A,B} names builds of the agent, which take turns; {@code -Drounds} says how often.
 * A build that ends in {@code :patient} runs with the settings for training. {@code -Dfaults=kill} leaves out the cuts.
 */
class NotificationTimes {
    private static final int MEMBERS = 16;
    private static final int FAULTS_PER_ROUND = 10;
    private static final int SETTLE_MILLIS = 4_000;

    private static final String PATIENT = """
            {"suspicionTimeoutMilliseconds":10000,"unresponsiveTimeoutMilliseconds":60000,"refusedTimeoutMilliseconds":0}""";

    private final Map<String, List<Long>> millis = new TreeMap<>();

    @TempDir
    Path folder;

    @Test
    void measureHowSoonSurvivorsAreNotifiedOfAKillOrANetworkCut() throws Exception {
        for (int round = 0; round < Integer.getInteger("rounds", 2); round++) {
            for (String home :
                    System.getProperty("homes", "target/fusebox-agent").split(",", -1)) {
                try (TestNetwork network = TestNetwork.of(MEMBERS)) {
                    measure(home, network, new Random(round));
                }
            }
        }
        System.out.println("| fault and agent | notified | first | p50 | last |\n|---|---|---|---|---|");
        millis.forEach((row, times) -> {
            times.sort(null);
            System.out.printf(
                    "| %s | %d | %d ms | %d ms | %d ms |%n",
                    row, times.size(), times.getFirst(), times.get(times.size() / 2), times.getLast());
        });
    }

    private void measure(String home, TestNetwork network, Random random) throws IOException, InterruptedException {
        AgentGroup group = new AgentGroup(
                Path.of(home.replace(":patient", "")), network, MEMBERS, Files.createTempDirectory(folder, "group"));
        if (home.endsWith(":patient")) {
            group.detection(PATIENT);
        }
        for (int fault = 0; fault < FAULTS_PER_ROUND; fault++) {
            boolean kill = fault % 2 == 0 || "kill".equals(System.getProperty("faults"));
            int victim = random.nextInt(MEMBERS);
            int epoch = group.formEpoch();
            // The fault comes to a settled group, at a random phase of its heartbeats.
            Thread.sleep(SETTLE_MILLIS + random.nextInt(1_000));
            long startNanos = System.nanoTime();
            if (kill) {
                group.agents().get(victim).signal("KILL");
            } else {
                network.cut(victim);
            }
            List<Long> row = millis.computeIfAbsent((kill ? "kill, " : "cut, ") + home, name -> new ArrayList<>());
            for (AgentProcess survivor : group.others(victim)) {
                long notifiedNanos = survivor.awaitBurn(epoch);
                assertThat(notifiedNanos)
                        .as("%s, whose log is %s", survivor.id(), survivor.log())
                        .isGreaterThan(startNanos);
                row.add((notifiedNanos - startNanos) / 1_000_000);
            }
            // A member that came back after a cut would count as flapping, and lengthen later timeouts.
            group.agents().get(victim).terminate();
            network.heal();
            group.startAgain(victim);
        }
    }
}
