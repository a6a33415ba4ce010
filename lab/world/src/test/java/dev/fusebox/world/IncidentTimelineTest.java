package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.world.cluster.SimGroup;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Real agents report real verdicts, and the stored status says how and when. */
class IncidentTimelineTest extends Scenario {
    private final SimGroup group = start("'podAction':'None'");

    @Test
    void killedAgentIsKilled() {
        group.pod(0).killAgent(20);
        expectIncident("Killed");
    }

    @Test
    void frozenPodIsFrozenAlsoAfterItsThaw() {
        group.pod(0).setFrozen(true);
        expectIncident("Frozen");
        group.pod(0).setFrozen(false);
        world.run(60);

        assertThat(incident().path("how").asText()).isEqualTo("Frozen");
    }

    @Test
    void cutNodeIsSilentUntilItsAgentSaysThatItWasCutOff() {
        node.setCutOff(true);
        expectIncident("Silent");
        world.run(10);
        node.setCutOff(false);
        world.run(60);

        assertThat(incident().path("how").asText()).isEqualTo("CutOff");
    }

    @Test
    void calmGroupIsNotWrittenBeforeOrAfterAnIncidentOrByANewLeader() {
        assertThat(writesWithin(300)).isEmpty();
        group.pod(0).killAgent(2);
        List<JsonNode> writes = writesWithin(120);
        writes.forEach(IncidentTimelineTest::removeDetails);
        assertThat(writes)
                .as("each write has another reason than the timeline")
                .isNotEmpty()
                .doesNotHaveDuplicates();
        assertThat(events()).contains("NextEpoch", "Intact");
        JsonNode recovered = group.status().deepCopy();

        assertThat(writesWithin(300)).isEmpty();
        leader().lose(30);
        assertThat(writesWithin(300)).isEmpty();
        assertThat(group.status()).isEqualTo(recovered);
    }

    @Test
    void newLeaderCompletesTheTimelineOfItsPredecessor() {
        group.edit("'minMembers':6");
        double failedAt = world.now();
        group.pod(0).killAgent(60);
        world.run(10);
        leader().lose(30);
        await(() -> events().contains("Intact"));

        double seconds =
                incident().path("timeline").findValues("milliseconds").getLast().asLong() / 1e3;
        assertThat(seconds - (world.now() - failedAt)).isBetween(-0.5, 0.5);
        assertThat(incident().path("how").asText()).isEqualTo("Killed");
    }

    @Test
    void fiveIncidentsKeepTheirTimelinesInAFewKilobytes() {
        for (int i = 0; i < 7; i++) {
            group.pod(i % 6).killAgent(2);
            world.run(60);
        }

        assertThat(group.status().findValues("timeline")).hasSize(5);
        assertThat(group.status().path("incidents").toString()).hasSizeLessThan(5_000);
        leader().lose(30);
        assertThat(writesWithin(120)).as("writes of a new leader").isEmpty();
    }

    private void expectIncident(String how) {
        await(() -> !incident().isMissingNode());

        assertThat(incident().path("how").asText()).isEqualTo(how);
        assertThat(incident().at("/members/0/name").asText()).isEqualTo(group.pod(0).name);
        assertThat(events()).startsWith("LastHeard").contains("FirstNotified", "Recorded");
    }

    private static void removeDetails(JsonNode status) {
        ((ObjectNode) status).remove("runTime");
        status.path("incidents")
                .forEach(incident -> ((ObjectNode) incident).remove(List.of("how", "members", "timeline", "message")));
    }

    private List<JsonNode> writesWithin(int seconds) {
        List<JsonNode> writes = new ArrayList<>();
        world.operators.onStatusWrite = document -> writes.add(new ObjectMapper().valueToTree(document.getStatus()));
        world.run(seconds);
        return writes;
    }

    private JsonNode incident() {
        return group.status().at("/incidents/0");
    }

    private List<String> events() {
        return incident().path("timeline").findValuesAsText("event");
    }
}
