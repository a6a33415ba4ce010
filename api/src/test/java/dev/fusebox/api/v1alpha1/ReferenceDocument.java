package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The reference page of FailureGroup: a table for each large block of the spec, and one for the status. Patterns, lengths
 * and the fields of version 0.1.0 are left to the definition itself.
 */
final class ReferenceDocument {
    /** The path of the committed document, relative to this module. */
    static final Path COMMITTED = Path.of("../docs/reference/failuregroup.md");

    private static final Set<String> OWN_TABLE =
            Set.of("spec.detection", "spec.detection.application", "spec.detection.hang", "spec.remediation");
    private static final String UNUSED = "Only written by version 0.1.0";

    private final StringBuilder text = new StringBuilder();
    private final List<String> undescribed = new ArrayList<>();

    private ReferenceDocument() {}

    static ReferenceDocument of(JSONSchemaProps root, CustomResourceDefinitionVersion version) {
        ReferenceDocument document = new ReferenceDocument();
        document.begin(version);
        for (String part : List.of("spec", "status")) {
            document.findUndescribed(part, root.getProperties().get(part));
        }
        document.spec("spec", root.getProperties().get("spec"));
        document.status(root.getProperties().get("status"));
        return document;
    }

    static ReferenceDocument generated() throws IOException {
        return of(
                CrdDocument.root(),
                CrdDocument.generated().getSpec().getVersions().get(0));
    }

    static void write() throws IOException {
        Files.writeString(COMMITTED, generated().text());
    }

    String text() {
        return text.toString();
    }

    /** Fields without a description. */
    List<String> undescribed() {
        return List.copyOf(undescribed);
    }

    private void findUndescribed(String path, JSONSchemaProps schema) {
        if (schema.getDescription() == null) {
            undescribed.add(path);
        }
        inner(schema).getProperties().forEach((name, field) -> findUndescribed(prefix(path, schema) + name, field));
    }

    private void begin(CustomResourceDefinitionVersion version) {
        text.append("""
                # FailureGroup

                Generated from the classes in `api/`; to renew: `mvn -pl api -Dfusebox.crd.write=true test`.

                `apiVersion: fusebox.dev/%s`, `kind: FailureGroup`, namespaced. See also [all defaults as YAML](../../deploy/samples/failuregroup.yaml),
                [conditions and events](status.md), and [the schema](../../api/src/main/crd/failuregroups.fusebox.dev.yaml) for types, lengths and patterns.

                `kubectl get fgrp` shows %s. `-o wide` adds %s.
                READY and REASON come from the condition Ready, ALLOWED from RemediationAllowed, and PROGRESS from ApplicationProgressing.
                """.formatted(version.getName(), columns(version, 0), columns(version, 1)));
    }

    private static String columns(CustomResourceDefinitionVersion version, int priority) {
        return version.getAdditionalPrinterColumns().stream()
                .filter(column -> column.getPriority() == priority)
                .map(column -> column.getName().toUpperCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
    }

    private void spec(String path, JSONSchemaProps schema) {
        text.append("\n## " + path + "\n\n" + schema.getDescription()
                + "\n\n| field | default | meaning |\n|---|---|---|\n");
        Map<String, JSONSchemaProps> tables = new TreeMap<>();
        List<String> rules = new ArrayList<>();
        specRows(path + ".", "", schema, tables, rules);
        if (!rules.isEmpty()) {
            text.append("\n");
            // The rest of a message says why, and what to change.
            rules.forEach(rule -> text.append("- " + rule.split(":|, because|, or checks")[0] + ".\n"));
        }
        tables.forEach(this::spec);
    }

    private void specRows(
            String table,
            String prefix,
            JSONSchemaProps block,
            Map<String, JSONSchemaProps> tables,
            List<String> rules) {
        block.getXKubernetesValidations().forEach(rule -> rules.add(rule.getMessage()));
        block.getProperties().forEach((name, field) -> {
            String path = prefix + name;
            if (OWN_TABLE.contains(table + path)) {
                tables.put(table + path, field);
                return;
            }
            String standard = block.getRequired().contains(name) ? "required" : standard(field.getDefault());
            text.append("| `" + path + "` | " + standard + " | " + field.getDescription() + values(field) + " |\n");
            specRows(table, prefix(path, field), inner(field), tables, rules);
        });
    }

    private void status(JSONSchemaProps schema) {
        text.append("\n## status\n\nTimes are in RFC 3339.\n\n| field | meaning |\n|---|---|\n");
        List<String> unused = new ArrayList<>();
        statusRows("", schema, unused);
        text.append("\n" + UNUSED + ": " + String.join(", ", unused) + ".\n");
    }

    private void statusRows(String prefix, JSONSchemaProps block, List<String> unused) {
        block.getProperties().forEach((name, field) -> {
            String path = prefix + name;
            if (String.valueOf(field.getDescription()).startsWith(UNUSED)) {
                unused.add("`" + path + "`");
                return;
            }
            text.append("| `" + path + "` | " + field.getDescription() + " |\n");
            statusRows(prefix(path, field), inner(field), unused);
        });
    }

    private static JSONSchemaProps inner(JSONSchemaProps field) {
        return field.getItems() == null ? field : field.getItems().getSchema();
    }

    private static String prefix(String path, JSONSchemaProps field) {
        return path + (field.getItems() == null ? "." : "[].");
    }

    private static String standard(JsonNode value) {
        return value == null ? "" : "`" + (value.isTextual() ? value.asText() : value.toString()) + "`";
    }

    private static String values(JSONSchemaProps field) {
        return field.getEnum().isEmpty()
                ? ""
                : field.getEnum().stream()
                        .map(word -> "`" + word.asText() + "`")
                        .collect(Collectors.joining(", ", " Values: ", "."));
    }
}
