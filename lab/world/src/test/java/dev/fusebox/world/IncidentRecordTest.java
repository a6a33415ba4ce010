package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimPod;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The stored incidents keep the votes of real agents, and name the repair that followed them. */
class IncidentRecordTest extends Scenario {
    @Test
    void votesOutlastTheRepairAChangeOfLeaderAndTheNextIncident() {
        SimGroup group = start(EVICT + ",'actOnPeersOnly':true");
        SimPod frozen = group.pod(0);
        frozen.setFrozen(true);
        await(() -> !frozen.isLive() && group.isWhole());
        JsonNode votes = group.status().at("/incidents/0/votes").deepCopy();

        assertThat(votes).hasSizeBetween(4, 5).allSatisfy(vote -> {
            assertThat(vote.path("member").asText()).isEqualTo(frozen.name);
            assertThat(vote.path("phiMilli").asInt()).isGreaterThanOrEqualTo(8_000);
            assertThat(group.pods())
                    .anyMatch(pod -> pod.name.equals(vote.path("observer").asText())
                            && pod.node.name.equals(vote.path("node").asText()));
        });
        leader().lose(30);
        world.run(60);
        assertThat(group.status().at("/incidents/0/votes")).isEqualTo(votes);
        group.pod(1).killAgent(2);
        world.run(60);
        assertThat(group.status().at("/incidents/1/votes")).isEqualTo(votes);
    }

    @Test
    void applicationThatReportsItsOwnFailureHasNoVotesAlsoIfItsPodThenGoesSilent() {
        SimGroup group = start("'podAction':'None'");
        group.edit("'reform':'Manual'");
        world.run(5);
        group.pod(0).setUnhealthy(true);
        world.run(5);
        group.pod(0).setFrozen(true);
        world.run(30);

        assertThat(group.status().at("/incidents/0/how").asText()).isEqualTo("Unhealthy");
        assertThat(group.status().at("/incidents/0").has("votes")).isFalse();
    }

    @Test
    void crashThatBurnsTwoEpochsHasItsRepairInBothButNotInAnOlderIncident() {
        SimGroup group = start(RESTART);
        SimPod pod = group.pod(0);
        pod.killAgent(2);
        world.run(300);
        pod.crash();
        await(() -> actions(group).size() == 2 && group.isWhole());
        pod.setUnhealthy(true);
        await(() -> group.status().has("lastAction"));

        assertThat(actions(group)).as(world::timeline).containsExactly("Restart", "Restart", "None");
    }

    private static List<String> actions(SimGroup group) {
        return group.status().path("incidents").findValuesAsText("action");
    }
}
