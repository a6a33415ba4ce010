package dev.fusebox.operator.kubernetes.definition;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.kubernetes.EmbeddedCluster;
import dev.fusebox.operator.kubernetes.OperatorProcess;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The real operator against the API server of the {@link EmbeddedCluster}, under the CRD of a later release. */
class LaterCrdIT {
    private final String namespace = "later-" + UUID.randomUUID();
    private final String groups = "/apis/fusebox.dev/v1alpha1/namespaces/" + namespace + "/failuregroups";

    @AutoClose
    private final EmbeddedCluster cluster = new EmbeddedCluster();

    private final ApiRequests api = cluster.requests;

    LaterCrdIT() throws IOException, InterruptedException {}

    @BeforeEach
    void createNamespace() {
        succeeds(api.post("/api/v1/namespaces", Map.of("metadata", Map.of("name", namespace))));
    }

    @AfterEach
    void removeNamespace() {
        cluster.remove("/api/v1/namespaces/" + namespace);
    }

    @Test
    void runningOperatorGoesOnWhenTheCrdGainsADefaultedFieldAndAGroupUsesANewValue() throws IOException {
        cluster.install(EmbeddedCluster.crd());
        create("plain", "Notify");
        try (OperatorProcess operator = new OperatorProcess(cluster.kubeconfig, namespace)) {
            awaitStalledReason(operator, "plain", "NotStalled");

            installLaterCrd();
            create("later", "Hibernate");
            awaitStalledReason(operator, "later", "UnknownValue");
            operator.eventually("an event names field and value", () -> hasEvent("spec.fate is \"Hibernate\""));
            assertThat(group("later").at("/spec/fate").asText()).isEqualTo("Hibernate");

            patch("plain", "{spec: {minMembers: 3}}");
            awaitStalledReason(operator, "plain", "NotStalled");
            assertThat(group("plain").at("/spec/detection/laterSetting").asInt())
                    .isEqualTo(7);

            patch("later", "{spec: {fate: Notify}}");
            awaitStalledReason(operator, "later", "NotStalled");
            operator.awaitReadyAndHealthy();
        }
    }

    @Test
    void operatorStartsBesideALaterReleasesStatusAndKeepsItsFieldsAndValues() throws IOException {
        installLaterCrd();
        create("plain", "Notify");
        create("later", "Notify");
        applyStatusAsOperator("plain", "{laterCount: 5}");
        applyStatusAsOperator("later", "{epoch: 4, fuse: Smouldering, laterCount: 6}");
        try (OperatorProcess operator = new OperatorProcess(cluster.kubeconfig, namespace)) {
            operator.awaitReadyAndHealthy();
            awaitStalledReason(operator, "plain", "NotStalled");
            assertThat(group("plain").at("/status/laterCount").asInt()).isEqualTo(5);

            awaitStalledReason(operator, "later", "UnknownValue");
            operator.eventually("an event names field and value", () -> hasEvent("status.fuse is \"Smouldering\""));
            assertThat(group("later").at("/status/fuse").asText()).isEqualTo("Smouldering");

            patch("later/status", "{status: {fuse: Burnt}}");
            awaitStalledReason(operator, "later", "NotStalled");
            assertThat(group("later").at("/status/epoch").asInt()).isEqualTo(4);
            assertThat(group("later").at("/status/laterCount").asInt()).isEqualTo(6);
        }
    }

    @Test
    void operatorWaitsUnderAnEarlierCrdAndStartsOnceItsOwnIsApplied() throws IOException {
        ObjectNode earlier = EmbeddedCluster.crd();
        earlier.withObject("/spec/versions/0/schema/openAPIV3Schema/properties/status/properties")
                .remove("timeLost");
        cluster.install(earlier);
        EmbeddedCluster.eventually(
                "the earlier schema is published",
                () -> ServedSchema.missing(api.get(ServedSchema.PATH).body()).equals(List.of("status.timeLost")));
        try (OperatorProcess operator = new OperatorProcess(cluster.kubeconfig, namespace)) {
            operator.awaitLog("lacks status.timeLost, so this replica stays unready");
            cluster.install(EmbeddedCluster.crd());
            operator.awaitReadyAndHealthy();
        }
    }

    /** Adds a defaulted field to the spec, a field to the status, and a value each to fate and fuse. */
    private void installLaterCrd() throws IOException {
        ObjectNode crd = EmbeddedCluster.crd();
        ObjectNode fields = crd.withObject("/spec/versions/0/schema/openAPIV3Schema/properties");
        fields.withObject("/spec/properties/detection/properties")
                .set("laterSetting", yaml("{type: integer, default: 7}"));
        fields.withObject("/status/properties").set("laterCount", yaml("{type: integer}"));
        fields.withObject("/spec/properties/fate").withArrayProperty("enum").add("Hibernate");
        fields.withObject("/status/properties/fuse").withArrayProperty("enum").add("Smouldering");
        cluster.install(crd);
        EmbeddedCluster.eventually(
                "the later schema is served",
                () -> api.post(groups + "?dryRun=All", manifest("trial", "Hibernate"))
                        .good());
    }

    private void create(String name, String fate) {
        succeeds(api.post(groups, manifest(name, fate)));
    }

    private void patch(String path, String patch) {
        succeeds(api.patch(groups + "/" + path, ApiRequests.MERGE_PATCH, yaml(patch)));
    }

    private void applyStatusAsOperator(String name, String status) {
        succeeds(api.patch(
                groups + "/" + name + "/status?fieldManager=fusebox-operator",
                "application/apply-patch+yaml",
                yaml("{apiVersion: fusebox.dev/v1alpha1, kind: FailureGroup, metadata: {name: %s}, status: %s}"
                        .formatted(name, status))));
    }

    /** Waits until the condition Stalled has that reason for the group's current spec. */
    private void awaitStalledReason(OperatorProcess operator, String name, String reason) {
        operator.eventually("Stalled of " + name + " has the reason " + reason, () -> {
            JsonNode group = group(name);
            return group.at("/status/conditions")
                    .valueStream()
                    .anyMatch(condition -> condition.path("type").asText().equals("Stalled")
                            && condition.path("reason").asText().equals(reason)
                            && condition.path("observedGeneration").equals(group.at("/metadata/generation")));
        });
    }

    private boolean hasEvent(String text) {
        return api.get("/api/v1/namespaces/" + namespace + "/events?fieldSelector=reason%3DUnknownValue")
                .body()
                .path("items")
                .valueStream()
                .anyMatch(event -> event.path("message").asText().contains(text));
    }

    private JsonNode group(String name) {
        return api.get(groups + "/" + name).body();
    }

    private static JsonNode manifest(String name, String fate) {
        return yaml("""
                {apiVersion: fusebox.dev/v1alpha1, kind: FailureGroup, metadata: {name: %1$s},
                  spec: {selector: {matchLabels: {app: %1$s}}, fate: %2$s}}""".formatted(name, fate));
    }

    private static JsonNode yaml(String text) {
        // Without the marker, a text that begins with a brace is parsed as JSON.
        return Serialization.unmarshal("---\n" + text, JsonNode.class);
    }

    private static void succeeds(ApiRequests.Reply reply) {
        assertThat(reply.good()).as(reply.toString()).isTrue();
    }
}
