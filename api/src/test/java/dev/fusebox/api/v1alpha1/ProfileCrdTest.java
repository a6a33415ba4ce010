package dev.fusebox.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The profile's CRD takes its settings and their rules from the FailureGroup's, so it can allow nothing more. */
class ProfileCrdTest {
    private static final Path SHIPPED = Path.of("src/main/crd/failuregroupprofiles.fusebox.dev.yaml");
    private static final String SPEC = "/spec/versions/0/schema/openAPIV3Schema/properties/spec";
    private static final String RULES = "x-kubernetes-validations";

    private static JsonNode generated() throws IOException {
        JsonNode crd = Serialization.unmarshal(
                Files.readString(Path.of("src/test/resources/profile-crd.yaml")), JsonNode.class);
        JsonNode group =
                Serialization.unmarshal(CrdDocument.text(), JsonNode.class).at(SPEC);
        ObjectNode settings = group.withObjectProperty("properties");
        settings.remove("selector");
        settings.remove("minMembers");
        settings.remove("elastic");
        // A pause belongs to one group, and to the person who made it.
        settings.withObject("/remediation/properties").remove("pauseRequests");
        settings.withObject("/remediation/default").remove("pauseRequests");
        crd.at(SPEC).withObjectProperty("properties").setAll(settings);
        crd.at(SPEC).withArrayProperty(RULES).addAll(group.withArrayProperty(RULES));
        inherit(crd.at(SPEC));
        return crd;
    }

    /** Removes the defaults of the fields that a built-in profile sets, and lets the rules read the effective values. */
    private static void inherit(JsonNode spec) {
        JsonNode detection = spec.at("/properties/detection");
        JsonNode remediation = spec.at("/properties/remediation");
        JsonNode suspicion = detection.at("/default/suspicionTimeoutMilliseconds");
        // Only a rule of the spec can read extends.
        ObjectNode moved = (ObjectNode) detection.withArrayProperty(RULES).remove(0);
        moved.put("rule", moved.path("rule").asText().replace("self.", "self.detection."));
        spec.withArrayProperty(RULES).add(moved.put("fieldPath", ".detection"));
        whereAbsent(
                spec,
                "self.detection.suspicionTimeoutMilliseconds",
                "has(self.extends) && self.extends != 'serving' ? 10000 : " + suspicion);
        whereAbsent(
                spec,
                "self.remediation.nodeAction",
                "has(self.extends) && self.extends == 'unattended' ? 'Taint' : 'None'");
        // These rules give the same result for the default and for each inherited value.
        whereAbsent(spec, "self.remediation.maxActions", "1");
        whereAbsent(remediation, "self.nodeAction", "'None'");
        removeDefaults(detection, "suspicionTimeoutMilliseconds", "unresponsiveTimeoutMilliseconds");
        removeDefaults(remediation, "mode", "podAction", "nodeAction", "maxActions", "minIntervalSeconds");
    }

    private static void whereAbsent(JsonNode schema, String field, String value) {
        assertThat(schema.path(RULES).toString()).contains(field);
        String effective = "(has(" + field + ") ? " + field + " : " + value + ")";
        for (JsonNode rule : schema.path(RULES)) {
            ((ObjectNode) rule).put("rule", rule.path("rule").asText().replace(field + " ", effective + " "));
        }
    }

    private static void removeDefaults(JsonNode block, String... fields) {
        for (String field : fields) {
            block.withObjectProperty("default").remove(field);
            block.withObject("/properties/" + field).remove("default");
        }
    }

    @Test
    void shippedProfileCrdEqualsTheGeneratedOne() throws IOException {
        String text = "# Generated in api/; do not edit. To renew: mvn -pl api -Dfusebox.crd.write=true test\n"
                + Serialization.asYaml(generated()).replaceFirst("^---\n", "");
        if (Boolean.getBoolean("fusebox.crd.write")) {
            Files.writeString(SHIPPED, text);
        }
        assertThat(Files.readString(SHIPPED))
                .as("renew with: mvn -pl api -Dfusebox.crd.write=true test")
                .isEqualTo(text);
    }

    @Test
    void profileHasOnlyTheFieldsThatTheOperatorReads() throws IOException {
        assertThat(generated().at(SPEC + "/properties").propertyStream().map(Map.Entry::getKey))
                .as("add a new field to the operator's class Profile, and to docs/reference/profiles.md")
                .containsExactlyInAnyOrder(
                        "extends",
                        "groupBy",
                        "size",
                        "readiness",
                        "keepAfterEndSeconds",
                        "detection",
                        "onLeave",
                        "fate",
                        "reform",
                        "remediation");
    }
}
