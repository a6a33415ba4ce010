package dev.fusebox.operator.kubernetes.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.kubernetes.EmbeddedCluster;
import dev.fusebox.operator.kubernetes.TestingApi;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The real client reads an OpenAPI document that is made from this release's CRD. */
@Timeout(120)
class DefinitionCheckTest {
    private final TestingApi api = new TestingApi();
    private final KubernetesClient client = api.client();
    private final DefinitionCheck check = new DefinitionCheck(client, Duration.ofMillis(5));

    DefinitionCheckTest() throws IOException {}

    @AfterEach
    void stop() {
        client.close();
        api.close();
    }

    @Test
    void startWaitsWhileTheDefinitionLacksFieldsOrValuesOfTheStatus() throws Exception {
        ObjectNode old = EmbeddedCluster.schema();
        ObjectNode status = old.withObject("/properties/status/properties");
        status.remove("timeLost");
        status.withObject("/incidents/items/properties").remove("firstError");
        status.withArray("/fuse/enum").removeAll().add("Forming").add("Intact");
        api.serveSchema(old);
        FutureTask<Boolean> started = new FutureTask<>(() -> {
            check.await();
            return true;
        });
        Thread starter = Thread.ofVirtual().start(started);
        try {
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(check.obstacle().orElse(""))
                            .contains("lacks status.fuse=Burnt, status.incidents.firstError, status.timeLost, so"));
            assertThat(started).isNotDone();

            api.serveSchema(EmbeddedCluster.schema());
            assertThat(started.get()).isTrue();
            assertThat(check.obstacle()).isEmpty();
        } finally {
            starter.interrupt();
        }
    }

    @Test
    void startGoesOnIfTheApiServerKeepsRefusingItsSchema() throws InterruptedException {
        api.forbidden.add("list " + ServedSchema.PATH);
        check.await();
        assertThat(api.requests).hasSize(10);
    }

    @Test
    void startGoesOnIfTheDocumentDoesNotDescribeFailureGroups() throws Exception {
        api.put(ServedSchema.PATH, "{\"metadata\": {}, \"components\": {}}");
        check.await();
        assertThat(api.requests).hasSize(1);
    }
}
