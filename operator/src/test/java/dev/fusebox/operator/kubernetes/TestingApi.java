package dev.fusebox.operator.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** As much of an API server, on the loopback, as one watch or one Lease needs: objects by path, versions, conflicts, and refusals. */
public final class TestingApi implements AutoCloseable {
    private static final String OPEN_API = "/openapi/v3/apis/fusebox.dev/v1alpha1";

    /** Requests that are answered with 403: {@code "VERB path"}, such as {@code "watch /api/v1/nodes"}. */
    public final Set<String> forbidden = ConcurrentHashMap.newKeySet();

    /** Requests that get no answer, once. */
    public final Set<String> unanswered = ConcurrentHashMap.newKeySet();

    /** What happens right before such a request is handled, once. */
    public final Map<String, Runnable> meanwhile = new ConcurrentHashMap<>();

    /** All requests since the start. */
    public final Queue<String> requests = new ConcurrentLinkedQueue<>();

    /** While it is so, watches stand and tell nothing. */
    public volatile boolean silent;

    /** The most objects that one answer had. */
    public volatile int largestPage;

    private final Map<String, GenericKubernetesResource> objects = new TreeMap<>();
    private final List<HttpExchange> watchers = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;
    private Optional<JsonNode> statusFields = Optional.empty();
    private int version;

    /** Listens at once. */
    public TestingApi() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 16);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    /** The port on which it listens. */
    public int port() {
        return server.getAddress().getPort();
    }

    /** A client of it, without retries. */
    public KubernetesClient client() {
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(io.fabric8.kubernetes.client.Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + port())
                        .withRequestRetryBackoffLimit(0)
                        .withRequestTimeout(10_000)
                        .withWatchReconnectInterval(20)
                        .build())
                .build();
    }

    /** Stores an object at that path and notifies the watchers. */
    public synchronized void put(String path, String yaml) throws IOException {
        store(path, Serialization.unmarshal(yaml, GenericKubernetesResource.class));
    }

    /** Publishes the schema of FailureGroups, and from now on refuses a status with a top-level field that it lacks. */
    public synchronized void serveSchema(ObjectNode schema) throws IOException {
        statusFields = Optional.of(schema.at("/properties/status/properties"));
        Map<String, ?> components = Map.of("schemas", Map.of("dev.fusebox.v1alpha1.FailureGroup", schema));
        put(OPEN_API, Serialization.asJson(Map.of("metadata", Map.of(), "components", components)));
    }

    /** Removes it. */
    public synchronized void remove(String path) throws IOException {
        GenericKubernetesResource gone = get(path).orElseThrow();
        objects.remove(path);
        version++;
        tell(path, "DELETED", gone);
    }

    /** What is there. */
    public synchronized Optional<GenericKubernetesResource> get(String path) {
        return Optional.ofNullable(objects.get(path));
    }

    /** What is there below that path. */
    public synchronized List<GenericKubernetesResource> all(String path) {
        return objects.entrySet().stream()
                .filter(e -> e.getKey().startsWith(path + "/"))
                .map(Map.Entry::getValue)
                .toList();
    }

    private GenericKubernetesResource store(String path, GenericKubernetesResource object) throws IOException {
        version++;
        object.getMetadata().setResourceVersion("" + version);
        boolean before = objects.put(path, object) != null;
        tell(path, before ? "MODIFIED" : "ADDED", object);
        return object;
    }

    private void tell(String path, String type, GenericKubernetesResource object) throws IOException {
        tell(watchers, path, type, object);
    }

    private void tell(List<HttpExchange> watchers, String path, String type, GenericKubernetesResource object)
            throws IOException {
        for (HttpExchange watcher : List.copyOf(watchers)) {
            if (!silent && path.startsWith(watcher.getRequestURI().getPath())) {
                String line = Serialization.asJson(Map.of("type", type, "object", object))
                        .replace("\n", "");
                try {
                    watcher.getResponseBody().write((line + "\n").getBytes(StandardCharsets.UTF_8));
                    watcher.getResponseBody().flush();
                } catch (IOException closed) {
                    this.watchers.remove(watcher);
                }
            }
        }
    }

    /** What became different between the list and the watch. */
    private void repeat(HttpExchange watcher, String query) throws IOException {
        int from = number(query, "resourceVersion", version);
        for (Map.Entry<String, GenericKubernetesResource> object : objects.entrySet()) {
            if (Integer.parseInt(object.getValue().getMetadata().getResourceVersion()) > from) {
                tell(List.of(watcher), object.getKey(), "MODIFIED", object.getValue());
            }
        }
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String query = URLDecoder.decode(
                Optional.ofNullable(exchange.getRequestURI().getRawQuery()).orElse(""), StandardCharsets.UTF_8);
        String method = exchange.getRequestMethod();
        boolean single = objects.containsKey(path) || method.equals("PUT");
        String verb = switch (method) {
            case "POST" -> "create";
            case "PUT" -> "update";
            case "PATCH" -> "patch";
            default -> query.contains("watch=true") ? "watch" : single ? "get" : "list";
        };
        String request = verb + " " + path;
        requests.add(request);
        Optional.ofNullable(meanwhile.remove(request)).ifPresent(Runnable::run);
        if (unanswered.remove(request)) {
            return;
        }
        if (forbidden.contains(request)) {
            answer(exchange, 403, status(403, "Forbidden", "it is forbidden: User \"u\" cannot " + verb + " resource"));
        } else if ("websocket".equals(exchange.getRequestHeaders().getFirst("Upgrade"))) {
            // No web sockets here: the client asks again in plain HTTP.
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        } else if (verb.equals("watch")) {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().flush();
            watchers.add(exchange);
            repeat(exchange, query);
        } else if (verb.equals("create") || verb.equals("update")) {
            write(exchange, path, verb.equals("create"));
        } else if (verb.equals("patch")) {
            patch(exchange, path.replaceFirst("/status$", ""));
        } else if (single) {
            answer(exchange, 200, Serialization.asJson(objects.get(path)));
        } else if (path.matches(".*/(leases|failuregroups)/[^/]+")) {
            answer(exchange, 404, status(404, "NotFound", "not found"));
        } else {
            List<GenericKubernetesResource> all = all(path);
            int from = number(query, "continue", 0);
            int to = Math.min(all.size(), from + number(query, "limit", all.size()));
            List<GenericKubernetesResource> items = all.subList(from, to);
            largestPage = Math.max(largestPage, items.size());
            answer(
                    exchange,
                    200,
                    Serialization.asJson(Map.of(
                            "kind",
                            "NodeList",
                            "apiVersion",
                            "v1",
                            "metadata",
                            Map.of("resourceVersion", "" + version, "continue", to < all.size() ? "" + to : ""),
                            "items",
                            items)));
        }
    }

    private static int number(String query, String name, int otherwise) {
        Matcher given = Pattern.compile("\\b" + name + "=(\\d+)").matcher(query);
        return given.find() ? Integer.parseInt(given.group(1)) : otherwise;
    }

    private void write(HttpExchange exchange, String path, boolean create) throws IOException {
        GenericKubernetesResource sent = Serialization.unmarshal(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                GenericKubernetesResource.class);
        String at = create ? path + "/" + sent.getMetadata().getName() : path;
        Optional<String> before = get(at).map(o -> o.getMetadata().getResourceVersion());
        Optional<String> over =
                create ? Optional.empty() : Optional.of(sent.getMetadata().getResourceVersion());
        if (!create && before.isEmpty()) {
            answer(exchange, 404, status(404, "NotFound", "not found"));
        } else if (!before.equals(over)) {
            answer(exchange, 409, status(409, create ? "AlreadyExists" : "Conflict", "somebody was faster"));
        } else {
            answer(exchange, create ? 201 : 200, Serialization.asJson(store(at, sent)));
        }
    }

    /** Merges, whatever type the patch has; an object that waited for its last finalizer is gone then. Without a change nothing happens. */
    private void patch(HttpExchange exchange, String path) throws IOException {
        if (!objects.containsKey(path)) {
            answer(exchange, 404, status(404, "NotFound", "not found"));
            return;
        }
        JsonNode patch = Serialization.jsonMapper().readTree(exchange.getRequestBody());
        Optional<String> undeclared = statusFields.flatMap(declared -> patch.path("status")
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !declared.has(name))
                .findFirst());
        if (undeclared.isPresent()) {
            answer(exchange, 500, status(500, "", ".status." + undeclared.get() + ": field not declared in schema"));
            return;
        }
        ObjectNode before = Serialization.jsonMapper().valueToTree(get(path).orElseThrow());
        JsonNode over = patch.path("metadata").path("resourceVersion");
        if (!over.isMissingNode() && !over.equals(before.path("metadata").path("resourceVersion"))) {
            answer(exchange, 409, status(409, "Conflict", "somebody was faster"));
            return;
        }
        ObjectNode after = Patches.apply(ApiRequests.MERGE_PATCH, before, patch).orElseThrow();
        if (after.equals(before)) {
            answer(exchange, 200, Serialization.asJson(before));
            return;
        }
        GenericKubernetesResource stored =
                store(path, Serialization.jsonMapper().treeToValue(after, GenericKubernetesResource.class));
        ObjectMeta metadata = stored.getMetadata();
        if (metadata.getDeletionTimestamp() != null && metadata.getFinalizers().isEmpty()) {
            remove(path);
        }
        answer(exchange, 200, Serialization.asJson(stored));
    }

    private static String status(int code, String reason, String message) {
        return Serialization.asJson(Map.of(
                "kind",
                "Status",
                "apiVersion",
                "v1",
                "status",
                "Failure",
                "code",
                code,
                "reason",
                reason,
                "message",
                message));
    }

    private static void answer(HttpExchange exchange, int code, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(code, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
