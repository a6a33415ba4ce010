package recorder;

import static recorder.Reflection.call;
import static recorder.Reflection.create;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Lets the operator write its Lease and its certificate authority to a server that only stores what it gets. */
final class OperatorObjects {
    private final Map<String, ObjectNode> objects = new ConcurrentHashMap<>();

    void record(Path folder) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                .build();
        try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build()) {
            Object rights = create("operator.kubernetes.watches.DeniedPermissions", (Consumer<?>) denied -> {});
            Object lease = create("operator.leader.KubernetesLease", client, "system", rights, Clock.systemUTC());
            Object claim = create("operator.leader.LeaseRecord", "one", "10.0.0.9:7443", "a token", 7, 15, "");
            call(lease, "write", claim, Optional.empty());
            Object store = create("operator.identity.AuthorityStore", client, "system", "one");
            call(store, "publish", "team", call(store, "at", "cluster.local", Instant.now()));
        } finally {
            server.stop(0);
        }
        ObjectFile.write(folder, "operator", objects);
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (!exchange.getRequestMethod().equals("GET")) {
            ObjectNode sent = (ObjectNode) new ObjectMapper().readTree(exchange.getRequestBody());
            path += exchange.getRequestMethod().equals("POST") ? "/" + sent.at("/metadata/name").asText() : "";
            sent.withObjectProperty("metadata").put("resourceVersion", "1");
            objects.put(path, sent);
        }
        byte[] body = (objects.containsKey(path) ? objects.get(path).toString() : "{}").getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(objects.containsKey(path) ? 200 : 404, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
