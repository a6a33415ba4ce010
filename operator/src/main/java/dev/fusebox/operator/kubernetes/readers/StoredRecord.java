package dev.fusebox.operator.kubernetes.readers;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.rules.Reason;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts between a {@link NodeRecord} and its annotation, which is a JSON list of its entries. Pure. */
public final class StoredRecord {
    private StoredRecord() {}

    /** Returns the annotation's value; empty if the node needs none. */
    public static Optional<String> text(NodeRecord record) {
        ArrayNode list = Serialization.jsonMapper().createArrayNode();
        record.entries()
                .forEach(entry -> list.addObject()
                        .put("at", entry.at().toString())
                        .put("what", Reason.camelCase(entry.what().name()))
                        .put("group", entry.group())
                        .put("boot", entry.boot()));
        return Optional.of(list.toString()).filter(_ -> !list.isEmpty());
    }

    /** Reads the annotation's value. What this release cannot read is left out, so it counts against no node. */
    static List<NodeRecord.Entry> read(String text) {
        try {
            return Serialization.jsonMapper()
                    .readTree(text)
                    .valueStream()
                    .flatMap(entry -> entry(entry).stream())
                    .limit(NodeRecord.MAX_ENTRIES)
                    .toList();
        } catch (JsonProcessingException damaged) {
            return List.of();
        }
    }

    private static Optional<NodeRecord.Entry> entry(JsonNode stored) {
        String group = stored.path("group").asText();
        return Stream.of(NodeRecord.What.values())
                .filter(what ->
                        Reason.camelCase(what.name()).equals(stored.path("what").asText()))
                .findFirst()
                .filter(what -> group.matches("[^/ ]+/[^/ ]+"))
                .flatMap(what -> ContainersReader.instant(stored.path("at").asText())
                        .filter(at -> at.getEpochSecond() >= 0 && at.getEpochSecond() < Integer.MAX_VALUE * 100L)
                        .map(at -> new NodeRecord.Entry(
                                at, what, group, stored.path("boot").asText())));
    }
}
