package dev.fusebox.load.cluster;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Pods that no group selects, of a realistic 8 KB each. The operator still has to watch them. */
public final class Strangers implements AutoCloseable {
    private static final String NAMESPACE = "strangers";
    private static final int VARIABLES = 40;
    private static final int VALUE_LENGTH = 60;

    private static final int WRITERS = 4;

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(
            WRITERS, Thread.ofPlatform().name("strangers").daemon().factory());
    private final AtomicLong attempts = new AtomicLong();
    private final AtomicLong changes = new AtomicLong();
    private final long begunNanos = System.nanoTime();

    /** Begins to change a label of the {@code count} pods in turn, {@code perSecond} times per second. */
    public Strangers(KubernetesClient client, int count, int perSecond) {
        for (int writer = 0; writer < WRITERS && perSecond > 0; writer++) {
            long gapNanos = 1_000_000_000L / perSecond;
            threads.scheduleAtFixedRate(
                    () -> change(client, count), writer * gapNanos, WRITERS * gapNanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Returns the rate of changes that the API server has accepted. */
    public long changesPerSecond() {
        return Math.round(changes.get() * 1e9 / (System.nanoTime() - begunNanos));
    }

    private void change(KubernetesClient client, int count) {
        long number = attempts.incrementAndGet();
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withNamespace(NAMESPACE)
                .withName("stranger-" + number % count)
                .endMetadata()
                .build();
        try {
            client.resource(pod)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\":{\"labels\":{\"round\":\"" + number / count + "\"}}}");
            changes.incrementAndGet();
        } catch (KubernetesClientException refused) {
            // The reported rate shows the failure.
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    /** Creates that many pods. */
    public static void make(KubernetesClient client, int count) {
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        Population.inParallel(IntStream.range(0, count)
                .<Callable<String>>mapToObj(number -> () -> make(client, "stranger-" + number))
                .toList());
    }

    private static String make(KubernetesClient client, String name) {
        List<String> containers = List.of("app", "proxy");
        return client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace(NAMESPACE)
                        .withName(name)
                        .addToLabels(Map.of("app.kubernetes.io/name", name, "app.kubernetes.io/part-of", "strangers"))
                        .addToAnnotations("kubectl.kubernetes.io/default-container", "app")
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName("elsewhere")
                        .addAllToContainers(containers.stream()
                                .map(container -> new ContainerBuilder()
                                        .withName(container)
                                        .withImage("registry.example/team/" + container + ":1")
                                        .withEnv(IntStream.range(0, VARIABLES)
                                                .mapToObj(i -> new EnvVarBuilder()
                                                        .withName("SETTING_" + i)
                                                        .withValue("x".repeat(VALUE_LENGTH))
                                                        .build())
                                                .toList())
                                        .build())
                                .toList())
                        .endSpec()
                        .build())
                .create()
                .getMetadata()
                .getName();
    }
}
