package dev.fusebox.world.moments;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.world.cluster.World;
import java.util.List;

/**
 * A FailureGroup and the pods of its namespace, as the API server had them at one time.
 *
 * @param name is unique, and valid as a namespace
 * @param now that time, in RFC 3339
 */
public record Moment(String name, Truth truth, String now, JsonNode group, List<JsonNode> pods) {
    /** What the simulation knows of the members, whatever Fusebox says. */
    public enum Truth {
        ALL_SERVE,
        MEMBER_DOWN,
        /** Neither holds, or it has not held for long enough that the operator must know. */
        OPEN
    }

    /** Reads the FailureGroup at that path now. */
    public static Moment of(String name, Truth truth, World world, String path) {
        JsonNode group = world.api.model.stored(path);
        String pods = "/api/v1/namespaces/" + group.at("/metadata/namespace").asText() + "/pods/";
        return new Moment(
                name,
                truth,
                world.wall().toString(),
                group.deepCopy(),
                world.api.model.paths().stream()
                        .filter(each -> each.startsWith(pods))
                        .<JsonNode>map(each -> world.api.model.stored(each).deepCopy())
                        .toList());
    }
}
