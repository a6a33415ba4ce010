package dev.fusebox.operator.identity;

import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.fusebox.identity.authority.CertificateAuthorities;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** An API server with the authorities' Secret, for which every token is the name and the UID of a pod. */
final class TokenApi implements AutoCloseable {
    final AtomicInteger reviews = new AtomicInteger();
    final KubernetesClient client;
    final CertificateIssuer issuer;

    private final ScheduledExecutorService delays = Executors.newSingleThreadScheduledExecutor();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 64);

    /** Starts the server, which answers each request after that time, and an issuer that has read its authorities. */
    TokenApi(Duration latency) throws IOException {
        server.createContext("/", exchange -> {
            byte[] body = body(exchange).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            delays.schedule(() -> send(exchange, body), latency.toMillis(), TimeUnit.MILLISECONDS);
        });
        server.start();
        client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build();
        issuer = new CertificateIssuer(client, "system", "one", "cluster.local", Map::of, Clock.systemUTC());
        await().atMost(Duration.ofMinutes(2)).until(() -> issuer.own().isPresent());
    }

    private String body(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (path.endsWith("/tokenreviews")) {
            reviews.incrementAndGet();
            String token = Serialization.jsonMapper()
                    .readTree(exchange.getRequestBody())
                    .at("/spec/token")
                    .asText();
            return """
                    {'apiVersion': 'authentication.k8s.io/v1', 'kind': 'TokenReview', 'status': {
                     'authenticated': true, 'audiences': ['fusebox.dev'],
                     'user': {'username': 'system:serviceaccount:job:default', 'extra': {
                      'authentication.kubernetes.io/pod-name': ['%1$s'],
                      'authentication.kubernetes.io/pod-uid': ['%1$s']}}}}
                    """.formatted(token);
        }
        if (path.contains("/pods/")) {
            return "{'apiVersion': 'v1', 'kind': 'Pod', 'metadata': {'uid': '%s'}}"
                    .formatted(path.replaceFirst(".*/", ""));
        }
        String pem = CertificateAuthorities.first(
                        "cluster.local", InstantSource.system().instant())
                .pem();
        return "{'apiVersion': 'v1', 'kind': 'Secret', 'metadata': {}, 'data': {'authorities.pem': '%s'}}"
                .formatted(Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8)));
    }

    private static void send(HttpExchange exchange, byte[] body) {
        try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    @Override
    public void close() {
        issuer.close();
        client.close();
        server.stop(0);
        delays.shutdownNow();
    }
}
