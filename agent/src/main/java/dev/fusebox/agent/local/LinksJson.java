package dev.fusebox.agent.local;

import dev.fusebox.agent.http.Json;
import dev.fusebox.agent.pace.PodPace;
import dev.fusebox.proto.v1.Link;
import dev.fusebox.proto.v1.Links;
import java.util.Optional;

/** Writes the answer to {@code GET /v1/links}. */
final class LinksJson {
    private LinksJson() {}

    /** The object is empty until the links have been read. */
    static String of(PodPace pace) {
        Optional<Links> links = pace.links();
        return Json.object(json -> {
            if (links.isPresent()) {
                json.writeArrayFieldStart("links");
                for (Link link : links.get().getLinksList()) {
                    json.writeStartObject();
                    json.writeStringField("name", link.getName());
                    json.writeStringField("model", link.getModel());
                    json.writeNumberField(
                            link.getKind() == Link.Kind.PCIE_WIDTH ? "lanes" : "megabitsPerSecond", link.getValue());
                    json.writeEndObject();
                }
                json.writeEndArray();
            }
        });
    }
}
