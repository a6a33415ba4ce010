package dev.fusebox.operator.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fusebox.operator.kubernetes.TestingApi;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class PublishingTest {
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    private final TestingApi api = new TestingApi();
    private final KubernetesClient client = api.client();
    private final AtomicLong clock = new AtomicLong();
    private final LabelledNamespaces namespaces = new LabelledNamespaces(client, () -> Map.of("bank", 7L), clock::get);

    PublishingTest() throws IOException {}

    @AfterEach
    void close() {
        client.close();
        api.close();
    }

    /** Stores a namespace, and lets the time until the next list pass. */
    private void label(String name, String metadata) throws IOException {
        api.put("/api/v1/namespaces/" + name, """
                apiVersion: v1
                kind: Namespace
                metadata: {name: %s, labels: {fusebox.dev/inject: 'true'}, %s}
                """.formatted(name, metadata));
        clock.addAndGet(TimeUnit.SECONDS.toNanos(10));
    }

    /** Agents look for a file of that name, which the kubelet makes of the key. */
    @Test
    void plainTextInstallationPublishesItsMarkerInTheAuthoritiesConfigMap() throws IOException {
        String path = "/api/v1/namespaces/shop/configmaps/fusebox-authorities";
        api.put(path, """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: fusebox-authorities, namespace: shop}
                """);
        PublishingLoop loop = PublishingLoop.ofPlainTextNotice(client, () -> Map.of("shop", 1L), Clock.systemUTC());
        try (loop) {
            await().atMost(DEADLINE)
                    .untilAsserted(
                            () -> assertThat(Serialization.asJson(api.get(path).orElseThrow()))
                                    .contains("\"plain-text\""));
        }
    }

    @Test
    void publishingGoesOnAfterAnUnexpectedException() {
        AtomicBoolean damaged = new AtomicBoolean(true);
        List<String> written = new CopyOnWriteArrayList<>();
        PublishingLoop.Content content = now -> {
            if (damaged.getAndSet(false)) {
                throw new IllegalArgumentException("the Secret is not in Base64");
            }
        };
        NamespaceWriter writer = new NamespaceWriter(() -> Map.of("shop", 1L), written::add);
        PublishingLoop loop = new PublishingLoop(content, writer, "{}", Clock.systemUTC());
        try (loop) {
            await().atMost(DEADLINE).untilAsserted(() -> assertThat(written).containsExactly("shop"));
        }
    }

    @Test
    void labelledNamespaceNeedsTheAuthoritiesWithoutPodsAndAgainWhenItIsRecreated() throws IOException {
        label("bank", "uid: a");
        label("shop", "uid: b");
        Map<String, Long> first = namespaces.get();
        assertThat(first).containsOnlyKeys("bank", "shop").containsEntry("bank", 7L);
        assertThat(namespaces.get()).isEqualTo(first);
        assertThat(api.requests).as("one list per label").hasSize(2).containsOnly("list /api/v1/namespaces");

        label("shop", "uid: c");
        assertThat(namespaces.get()).containsOnlyKeys("bank", "shop").isNotEqualTo(first);

        label("shop", "uid: c, deletionTimestamp: '2026-01-01T00:00:00Z'");
        assertThat(namespaces.get()).containsOnlyKeys("bank");
    }

    @Test
    void namespacesInUseStillGetTheAuthoritiesIfNamespacesMayNotBeListed() throws IOException {
        label("shop", "uid: b");
        api.forbidden.add("list /api/v1/namespaces");
        assertThat(namespaces.get()).containsOnlyKeys("bank");
    }
}
