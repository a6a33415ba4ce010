package dev.fusebox.operator.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An API server in memory, as far as remediation can tell: objects with UID and resourceVersion, optimistic locks, preconditions, dry runs, merge,
 * JSON and strategic patches, server-side apply with owned fields, status subresources, evictions with budgets, graceful deletion,
 * finalizers, expired versions. Not thread-safe.
 */
public final class ApiServerModel implements ApiRequests {
    public static final String APPLY = "application/apply-patch+yaml";
    private static final long DEFAULT_GRACE_SECONDS = 30;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, ObjectNode> objects = new HashMap<>();
    private final Map<String, ObjectNode> before = new HashMap<>();
    private final Fields fields = new Fields();
    private final List<Consumer<Change>> watchers = new ArrayList<>();
    private final Map<String, Integer> disruptionsAllowed = new HashMap<>();
    private InstantSource clock = InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z"));
    private long version = 1000;
    private long oldestVersion = 900;
    private int uids;

    /** Whether the request under way is a dry run. */
    private boolean dryRun;

    /** What became of one object; an empty side is none. */
    public record Change(String path, JsonNode before, JsonNode after) {}

    public void watch(Consumer<Change> watcher) {
        watchers.add(watcher);
    }

    /** Sets the clock for deletion deadlines. The default one stands still. */
    public void clock(InstantSource source) {
        clock = source;
    }

    /** Allows this many evictions in the namespace, as a PodDisruptionBudget would. */
    public void budget(String namespace, int disruptions) {
        disruptionsAllowed.put(namespace, disruptions);
    }

    /** Forgets all versions up to now. */
    void compact() {
        oldestVersion = version;
    }

    public JsonNode stored(String path) {
        ObjectNode object = objects.get(path);
        return object == null ? MissingNode.getInstance() : object;
    }

    /** What was there before the last change; as a cache that lags behind would show it. */
    public JsonNode earlier(String path) {
        ObjectNode object = before.get(path);
        return object == null ? stored(path) : object;
    }

    /** Returns the paths of all objects, in order. */
    public List<String> paths() {
        return objects.keySet().stream().sorted().toList();
    }

    /** Stores an object as it is given, with its own UID. */
    public void insert(String path, ObjectNode object) {
        put(path, Optional.of(object));
    }

    /** Removes an object that waits for its end, as the kubelet does with a pod. */
    public void end(String path) {
        put(path, Optional.empty());
    }

    @Override
    public Reply send(String method, String pathAndQuery, String type, String body) {
        String[] parts = pathAndQuery.split("\\?", 2);
        String query = parts.length == 2 ? parts[1] : "";
        JsonNode json = parse(body);
        // A deletion with a body takes its options from there alone.
        dryRun = method.equals("DELETE") && !body.isEmpty() ? json.has("dryRun") : query.contains("dryRun=All");
        try {
            return handle(method, parts[0], query, type, json);
        } finally {
            dryRun = false;
        }
    }

    private Reply handle(String method, String path, String query, String type, JsonNode json) {
        return switch (method) {
            case "GET" -> query.contains("watch=") ? watched(query) : found(path);
            case "POST" -> path.endsWith("/eviction") ? evict(path, query, json) : create(path, json);
            case "PUT" -> replace(path, json);
            case "PATCH" -> patch(path, query, type, json);
            case "DELETE" -> delete(path, json);
            default -> error(405);
        };
    }

    private Reply found(String path) {
        if (path.endsWith("/poddisruptionbudgets")) {
            // The budget of this model only counts evictions, and is no object.
            return new Reply(200, parse("{\"items\":[]}"));
        }
        ObjectNode object = objects.get(path);
        return object == null ? error(404) : new Reply(200, object.deepCopy());
    }

    private Reply watched(String query) {
        long from = Long.parseLong(query.replaceAll(".*resourceVersion=(\\d+).*", "$1"));
        return from < oldestVersion ? error(410) : new Reply(200, MissingNode.getInstance());
    }

    private Reply create(String collection, JsonNode json) {
        if (collection.endsWith("/selfsubjectaccessreviews")) {
            return new Reply(201, parse("{\"status\":{\"allowed\":true}}"));
        }
        String path = collection + "/" + json.at("/metadata/name").asText();
        if (objects.containsKey(path)) {
            return error(409);
        }
        ObjectNode object = json.deepCopy();
        ObjectNode metadata = (ObjectNode) object.path("metadata");
        metadata.put("uid", "uid-" + ++uids);
        return new Reply(201, put(path, Optional.of(object)));
    }

    private Reply replace(String path, JsonNode json) {
        ObjectNode old = objects.get(path);
        if (old == null) {
            return error(404);
        }
        String wanted = json.at("/metadata/resourceVersion").asText();
        if (!wanted.isEmpty() && !wanted.equals(version(old))) {
            return error(409);
        }
        ObjectNode object = json.deepCopy();
        ((ObjectNode) object.path("metadata")).set("uid", old.at("/metadata/uid"));
        return new Reply(200, put(path, Optional.of(object)));
    }

    private Reply patch(String target, String query, String type, JsonNode patch) {
        boolean status = target.endsWith("/status");
        String path = status ? target.substring(0, target.length() - "/status".length()) : target;
        ObjectNode old = objects.get(path);
        if (old == null) {
            return error(404);
        }
        JsonNode wanted = patch.isArray() ? MissingNode.getInstance() : patch.path("metadata");
        if (wanted.has("resourceVersion")
                && !wanted.path("resourceVersion").asText().equals(version(old))) {
            return error(409);
        }
        // A custom resource's status takes no metadata, so that a wrong UID goes unnoticed there: the version is the
        // lock.
        boolean custom = !path.startsWith("/api/");
        if (wanted.has("uid") && !wanted.path("uid").equals(old.at("/metadata/uid")) && !(status && custom)) {
            return error(custom ? 422 : 409);
        }
        String manager = query.replaceAll(".*fieldManager=([^&]*).*", "$1");
        Optional<ObjectNode> patched = type.equals(APPLY)
                ? fields.apply(path, manager, query.contains("force=true"), old, patch)
                : Patches.apply(type, old, patch);
        if (patched.isEmpty()) {
            return error(type.equals(APPLY) ? 409 : 422);
        }
        ObjectNode object = old.deepCopy();
        if (status) {
            object.set("status", patched.get().path("status").deepCopy());
        } else {
            object = patched.get();
            if (old.has("status")) {
                object.set("status", old.path("status"));
            }
        }
        ObjectNode metadata = (ObjectNode) object.path("metadata");
        metadata.set("uid", old.at("/metadata/uid"));
        metadata.set("resourceVersion", old.at("/metadata/resourceVersion"));
        return object.equals(old) ? new Reply(200, old.deepCopy()) : new Reply(200, put(path, Optional.of(object)));
    }

    private Reply evict(String target, String query, JsonNode eviction) {
        String path = target.substring(0, target.length() - "/eviction".length());
        String namespace = path.split("/")[4];
        JsonNode options = eviction.path("deleteOptions");
        ObjectNode pod = objects.get(path);
        if (pod == null) {
            return error(404);
        }
        int allowed = disruptionsAllowed.getOrDefault(namespace, Integer.MAX_VALUE);
        boolean ending = pod.at("/metadata").has("deletionTimestamp");
        if (allowed <= 0 && !ending) {
            return new Reply(429, parse("{\"details\": {\"causes\": [{\"reason\": \"DisruptionBudget\"}]}}"));
        }
        if (!met(options.path("preconditions"), pod)) {
            return error(409);
        }
        // The body speaks of storage alone: webhooks would act.
        if (query.contains("dryRun=All") && options.has("dryRun")
                || pod.findValuesAsText("reason").contains("EvictionByEvictionAPI")) {
            return new Reply(201, MissingNode.getInstance());
        }
        dryRun = false;
        disruptionsAllowed.computeIfPresent(namespace, (n, left) -> ending ? left : left - 1);
        ObjectNode marked = pod.deepCopy();
        marked.withObject("/status")
                .withArray("conditions")
                .addObject()
                .put("type", "DisruptionTarget")
                .put("reason", "EvictionByEvictionAPI")
                .put("status", "True");
        put(path, Optional.of(marked));
        return delete(path, JSON.createObjectNode()).good() ? new Reply(201, MissingNode.getInstance()) : error(500);
    }

    private Reply delete(String path, JsonNode options) {
        ObjectNode old = objects.get(path);
        if (old == null) {
            return error(404);
        }
        if (!met(options.path("preconditions"), old)) {
            return error(409);
        }
        boolean graceful =
                path.contains("/pods/") && options.path("gracePeriodSeconds").asLong(1) > 0;
        boolean waits = graceful || !old.at("/metadata/finalizers").isEmpty();
        if (!waits) {
            end(path);
        } else if (!old.at("/metadata").has("deletionTimestamp")
                || (!graceful && old.at("/metadata/deletionGracePeriodSeconds").asLong() > 0)) {
            ObjectNode object = old.deepCopy();
            long graceSeconds =
                    graceful ? old.at("/spec/terminationGracePeriodSeconds").asLong(DEFAULT_GRACE_SECONDS) : 0;
            Instant deadline = clock.instant().plusSeconds(graceSeconds).truncatedTo(ChronoUnit.SECONDS);
            ((ObjectNode) object.path("metadata"))
                    .put("deletionTimestamp", deadline.toString())
                    .put("deletionGracePeriodSeconds", graceSeconds);
            put(path, Optional.of(object));
        }
        return new Reply(200, stored(path).deepCopy());
    }

    private static boolean met(JsonNode preconditions, ObjectNode object) {
        return (!preconditions.has("uid") || preconditions.path("uid").equals(object.at("/metadata/uid")))
                && (!preconditions.has("resourceVersion")
                        || preconditions.path("resourceVersion").asText().equals(version(object)));
    }

    /** Empty removes it. */
    private JsonNode put(String path, Optional<ObjectNode> object) {
        if (dryRun) {
            return object.<JsonNode>map(ObjectNode::deepCopy).orElse(MissingNode.getInstance());
        }
        version++;
        ObjectNode old = objects.get(path);
        if (old != null) {
            before.put(path, old);
        }
        if (object.isEmpty()) {
            objects.remove(path);
            fields.forget(path);
        } else {
            ((ObjectNode) object.get().path("metadata")).put("resourceVersion", Long.toString(version));
            objects.put(path, object.get());
        }
        Change change = new Change(path, old == null ? MissingNode.getInstance() : old, stored(path));
        watchers.forEach(w -> w.accept(change));
        return stored(path).deepCopy();
    }

    private static String version(ObjectNode object) {
        return object.at("/metadata/resourceVersion").asText();
    }

    private static Reply error(int code) {
        return new Reply(code, JSON.createObjectNode().put("kind", "Status").put("code", code));
    }

    public static JsonNode parse(String body) {
        try {
            return body.isEmpty() ? JSON.createObjectNode() : JSON.readTree(body);
        } catch (JsonProcessingException defect) {
            throw new IllegalArgumentException(body, defect);
        }
    }
}
