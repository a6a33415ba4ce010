package dev.fusebox.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MetricsAuthorizerTest {
    private final AtomicLong now = new AtomicLong();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final CountDownLatch slowAsked = new CountDownLatch(1);
    private final CountDownLatch answered = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 4);

    MetricsAuthorizerTest() throws IOException {
        server.createContext("/metrics", exchange -> {
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                })
                .setAuthenticator(new MetricsAuthorizer(this::mayRead, now::get));
        server.setExecutor(threads);
        server.start();
    }

    private boolean mayRead(String token) {
        asked.add(token);
        if (token.equals("slow")) {
            slowAsked.countDown();
            try {
                answered.await();
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
            }
        }
        if (token.equals("away")) {
            throw new KubernetesClientException("no API server");
        }
        return token.equals("prometheus");
    }

    @AfterEach
    void stop() {
        answered.countDown();
        server.stop(0);
        threads.shutdownNow();
    }

    private int get(String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/metrics"))
                .timeout(Duration.ofSeconds(20));
        if (headers.length > 0) {
            request.headers(headers);
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), BodyHandlers.discarding()).statusCode();
        }
    }

    @Test
    void metricsAreServedOnlyForAnAuthorizedBearerToken() throws Exception {
        assertThat(get()).isEqualTo(401);
        assertThat(get("Authorization", "Basic eDp5")).isEqualTo(401);
        assertThat(get("Authorization", "Bearer somebody")).isEqualTo(403);
        assertThat(get("Authorization", "Bearer away")).isEqualTo(503);
        assertThat(get("Authorization", "Bearer prometheus")).isEqualTo(204);
    }

    @Test
    void metricsTokenIsReviewedByTheApiServerAtMostOncePerMinute() throws Exception {
        get("Authorization", "Bearer prometheus");
        now.addAndGet(TimeUnit.SECONDS.toNanos(59));
        get("Authorization", "Bearer prometheus");
        assertThat(asked).hasSize(1);
        now.addAndGet(TimeUnit.SECONDS.toNanos(1));
        get("Authorization", "Bearer prometheus");
        assertThat(asked).hasSize(2);
    }

    @Test
    void metricsCallerWithManyInvalidTokensIsRateLimited() throws Exception {
        for (int i = 0; i < 30; i++) {
            assertThat(get("Authorization", "Bearer rubbish-" + i)).isIn(403, 429);
        }
        assertThat(asked).hasSizeLessThan(20);
    }

    @Test
    void slowReviewOfOneMetricsTokenDoesNotDelayOtherTokens() throws Exception {
        get("Authorization", "Bearer prometheus");
        Future<Integer> waiting = threads.submit(() -> get("Authorization", "Bearer slow"));
        slowAsked.await();
        assertThat(get("Authorization", "Bearer prometheus")).isEqualTo(204);
        assertThat(get("Authorization", "Bearer other")).isEqualTo(403);
        answered.countDown();
        assertThat(waiting.get()).isEqualTo(403);
    }
}
