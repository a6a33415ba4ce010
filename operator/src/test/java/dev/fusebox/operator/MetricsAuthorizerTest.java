package dev.fusebox.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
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
    private final OperatorMetrics server = new OperatorMetrics(
            0,
            Optional.of(new MetricsAuthorizer(this::mayRead, now::get)),
            0,
            "test",
            Optional::empty,
            Optional::empty);

    MetricsAuthorizerTest() throws IOException {}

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
        server.close();
        threads.shutdownNow();
    }

    private int get(String... headers) throws Exception {
        return status("https://127.0.0.1:" + server.metricsPort() + "/metrics", headers);
    }

    private static int status(String url, String... headers) throws Exception {
        SSLContext unverified = SSLContext.getInstance("TLS");
        unverified.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofSeconds(20));
        if (headers.length > 0) {
            request.headers(headers);
        }
        try (HttpClient client = HttpClient.newBuilder().sslContext(unverified).build()) {
            return client.send(request.build(), BodyHandlers.discarding()).statusCode();
        }
    }

    @Test
    void metricsAreServedOnlyForAnAuthorizedBearerToken() throws Exception {
        assertThat(get()).isEqualTo(401);
        assertThat(get("Authorization", "Basic eDp5")).isEqualTo(401);
        assertThat(get("Authorization", "Bearer somebody")).isEqualTo(403);
        assertThat(get("Authorization", "Bearer away")).isEqualTo(503);
        assertThat(get("Authorization", "Bearer prometheus")).isEqualTo(200);
    }

    @Test
    void plainHttpReachesTheProbesButNotTheMetrics() throws Exception {
        assertThat(status("http://127.0.0.1:" + server.probesPort() + "/healthz"))
                .isEqualTo(200);
        assertThat(status("http://127.0.0.1:" + server.probesPort() + "/metrics"))
                .isEqualTo(404);
        assertThatIOException()
                .isThrownBy(() -> status(
                        "http://127.0.0.1:" + server.metricsPort() + "/metrics", "Authorization", "Bearer prometheus"));
        assertThat(asked).isEmpty();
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
        assertThat(get("Authorization", "Bearer prometheus")).isEqualTo(200);
        assertThat(get("Authorization", "Bearer other")).isEqualTo(403);
        answered.countDown();
        assertThat(waiting.get()).isEqualTo(403);
    }
}
