package dev.fusebox.operator.kubernetes.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.RunTimeStatus;
import dev.fusebox.operator.kubernetes.EmbeddedCluster;
import dev.fusebox.operator.kubernetes.TestingApi;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.LongPredicate;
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
        ObjectNode old = schema();
        ObjectNode status = old.withObject("/properties/status/properties");
        status.remove("timeLost");
        status.withObject("/incidents/items/properties").remove("firstError");
        status.withArray("/fuse/enum").removeAll().add("Forming").add("Intact");
        serve(old);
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

            serve(schema());
            assertThat(started.get()).isTrue();
            assertThat(check.obstacle()).isEmpty();
        } finally {
            starter.interrupt();
        }
    }

    @Test
    void definitionThatWouldDropTheFieldReplaceIsTooOld() throws IOException {
        ObjectNode old = schema();
        old.withObject("/properties/spec/properties/remediation/properties").remove("replace");
        serve(old);
        assertThat(DefinitionCheck.missing(client)).containsExactly("spec.remediation.replace");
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

    @Test
    void newerFieldsAreLeftOutFromARefusedWriteUntilTheDefinitionHasThemAgain() throws IOException {
        MixedReplicas replicas = new MixedReplicas();
        KubernetesClient own = client.adapt(NamespacedKubernetesClient.class).inNamespace("own");
        FailureGroupStatus status = new FailureGroupStatus();
        status.runTime = new RunTimeStatus();
        LongPredicate writesAt =
                seconds -> replicas.protect(status, Optional.of(status), own, seconds * 1_000_000_000L).runTime != null;
        ObjectNode old = schema();
        old.withObject("/properties/status/properties").remove("runTime");
        serve(old);

        replicas.writeFailed(new KubernetesClientException("the object has been modified"), 0);
        assertThat(writesAt.test(0)).isTrue();

        replicas.writeFailed(new KubernetesClientException(".status.runTime: field not declared in schema"), 0);
        assertThat(writesAt.test(0)).isFalse();
        assertThat(writesAt.test(10)).isFalse();

        serve(schema());
        assertThat(writesAt.test(20)).isTrue();
    }

    private static ObjectNode schema() throws IOException {
        return EmbeddedCluster.crd().withObject("/spec/versions/0/schema/openAPIV3Schema");
    }

    private void serve(ObjectNode schema) throws IOException {
        Map<String, ?> components = Map.of("schemas", Map.of("dev.fusebox.v1alpha1.FailureGroup", schema));
        api.put(ServedSchema.PATH, Serialization.asJson(Map.of("metadata", Map.of(), "components", components)));
    }
}
