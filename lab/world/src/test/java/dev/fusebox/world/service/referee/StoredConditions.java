package dev.fusebox.world.service.referee;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.service.model.Service;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The group's conditions as the API server has them. Their reasons and messages go only into the timeline. */
final class StoredConditions {
    private static final Set<String> LOGGED = Set.of("Ready", "Stalled", "RemediationAllowed", "StormActive");

    private final World world;
    private final Map<String, String> statuses = new HashMap<>();
    private final Map<String, String> lines = new HashMap<>();

    StoredConditions(World world) {
        this.world = world;
        world.api.model.watch(change -> {
            if (change.path().equals(Service.GROUP_PATH)) {
                change.after().at("/status/conditions").forEach(this::onCondition);
            }
        });
    }

    boolean isReady() {
        return "True".equals(statuses.get("Ready"));
    }

    boolean isStalled() {
        return "True".equals(statuses.get("Stalled"));
    }

    private void onCondition(JsonNode condition) {
        String type = condition.path("type").asText();
        String status = condition.path("status").asText();
        statuses.put(type, status);
        String line = type + "=" + status + " " + condition.path("reason").asText() + ": "
                + condition.path("message").asText();
        if (LOGGED.contains(type) && !line.equals(lines.put(type, line))) {
            world.log("    " + line);
        }
    }
}
