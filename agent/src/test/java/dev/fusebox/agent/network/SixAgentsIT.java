package dev.fusebox.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Six agents on six hosts: however one fails, every survivor is notified once. */
@Timeout(180)
@EnabledIf(value = "canMakeNetworks", disabledReason = SixAgentsIT.NEEDS)
class SixAgentsIT {
    static final String NEEDS = "it needs iproute2, nftables, and the right to make network namespaces";

    private static final Path HOME = Path.of(System.getProperty("fusebox.agent.home", "target/fusebox-agent"));
    private static final int MEMBERS = 6;
    private static final int VICTIM = 4;

    @TempDir
    Path folder;

    private final TestNetwork network;
    private List<AgentProcess> agents = List.of();
    private List<AgentProcess> others = List.of();
    private int epoch;

    SixAgentsIT() throws IOException, InterruptedException {
        network = TestNetwork.of(MEMBERS);
    }

    static boolean canMakeNetworks() throws InterruptedException {
        boolean possible = TestNetwork.isPossible();
        if (!possible) {
            // Maven counts skipped tests, but prints no reason.
            System.out.println("skipped: SixAgentsIT: " + NEEDS);
        }
        return possible;
    }

    @BeforeEach
    @Timeout(180)
    void startAgents() throws IOException, InterruptedException {
        AgentGroup group = new AgentGroup(HOME, network, MEMBERS, folder);
        epoch = group.formEpoch();
        agents = group.agents();
        others = group.others(VICTIM);
    }

    @AfterEach
    void removeNetwork() throws IOException, InterruptedException {
        network.close();
    }

    @Test
    void killedAgentCausesOneBurnNotificationOnEverySurvivor() throws Exception {
        long startNanos = System.nanoTime();
        agents.get(VICTIM).signal("KILL");

        assertToldOnce("kill", startNanos, others, "BURN m4 ");
    }

    @Test
    void stoppedAgentCausesOneBurnNotificationOnPeersAndOnItselfWhenContinued() throws Exception {
        long startNanos = System.nanoTime();
        agents.get(VICTIM).signal("STOP");
        for (AgentProcess other : others) {
            other.awaitBurn(epoch);
        }
        long continuedNanos = System.nanoTime();
        agents.get(VICTIM).signal("CONT");
        long notified = agents.get(VICTIM).awaitBurn(epoch);
        System.out.printf(
                "stop: the stopped one was told %d ms after it continued%n", (notified - continuedNanos) / 1_000_000);

        assertToldOnce("stop", startNanos, agents, "BURN ");
    }

    @Test
    void agentCutOffFromTheNetworkCausesOneBurnNotificationOnEveryMember() throws Exception {
        long startNanos = System.nanoTime();
        network.cut(VICTIM);

        assertToldOnce("cut", startNanos, agents, "BURN m4 ");
    }

    @Test
    void agentTerminatedWithoutALeaveCausesOneBurnNotificationOnEverySurvivor() throws Exception {
        long startNanos = System.nanoTime();
        agents.get(VICTIM).signal("TERM");

        assertToldOnce("terminate", startNanos, others, "BURN m4 ");
    }

    private void assertToldOnce(String fault, long startNanos, List<AgentProcess> live, String burn) throws Exception {
        List<Long> millis = new ArrayList<>();
        for (AgentProcess agent : live) {
            millis.add((agent.awaitBurn(epoch) - startNanos) / 1_000_000);
        }
        millis.sort(null);
        System.out.printf(
                "%s, epoch %d: %d of %d told, p50 %d ms, last %d ms, each %s%n",
                fault,
                epoch,
                millis.size(),
                live.size(),
                millis.get(millis.size() / 2),
                millis.get(millis.size() - 1),
                millis);
        for (AgentProcess agent : live) {
            assertThat(agent.terminate()).as("exit status of %s", agent.id()).isZero();
            assertThat(agent.burns(epoch))
                    .as("burns told to %s, whose log is %s", agent.id(), agent.log())
                    .singleElement()
                    .asString()
                    .contains(burn);
        }
    }
}
