package dev.fusebox.api.v1alpha1;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The fields of the status that only 0.1.0 wrote, and that no class has. The definition still declares them, because an
 * operator of 0.6.0 stays unready under a definition that lacks one. The operator's migration also needs {@code
 * intent} to be declared, because the API server hides undeclared fields.
 */
final class RetiredFields {
    private static final Path RELEASED = Path.of("src/test/resources/released/failuregroups.fusebox.dev.yaml");
    private static final List<String> PATHS = List.of(
            "intent",
            "leaderEpoch",
            "incidents.origin",
            "incidents.rules",
            "suspects.channels",
            "suspects.voters.phiMilli");

    private RetiredFields() {}

    /** Copies them from the last release's definition into the schema of the status. */
    static void addTo(JSONSchemaProps status) throws IOException {
        JSONSchemaProps released = Serialization.unmarshal(Files.readString(RELEASED), CustomResourceDefinition.class)
                .getSpec()
                .getVersions()
                .get(0)
                .getSchema()
                .getOpenAPIV3Schema()
                .getProperties()
                .get("status");
        PATHS.forEach(path -> copy(path, released, status));
    }

    /** Each name of the path but the last is a list. */
    private static void copy(String path, JSONSchemaProps from, JSONSchemaProps to) {
        String[] names = path.split("\\.", 2);
        if (names.length == 2) {
            copy(names[1], item(from, names[0]), item(to, names[0]));
            return;
        }
        Map<String, JSONSchemaProps> fields = new TreeMap<>(to.getProperties());
        fields.put(path, from.getProperties().get(path));
        to.setProperties(fields);
    }

    private static JSONSchemaProps item(JSONSchemaProps owner, String list) {
        return owner.getProperties().get(list).getItems().getSchema();
    }
}
