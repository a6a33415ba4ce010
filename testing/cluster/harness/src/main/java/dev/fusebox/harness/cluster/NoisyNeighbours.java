package dev.fusebox.harness.cluster;

import dev.fusebox.harness.command.Cleanup;
import dev.fusebox.harness.command.Command;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Poll;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Pods that saturate the CPUs of their nodes with busy loops, in a namespace of their own. */
public final class NoisyNeighbours implements AutoCloseable {
    public static final String NAMESPACE = "fusebox-neighbours";
    /** An image with a shell, which the project's own images lack. */
    public static final String IMAGE = "busybox.test/busybox:1";

    private static final Duration IMAGE_BUILD = Duration.ofMinutes(5);
    private static final Duration STARTED = Duration.ofMinutes(2);
    private static final Duration GONE = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(500);

    private final KubernetesClient client;
    private final Cleanup cleanup;

    private NoisyNeighbours(KubernetesClient client) {
        this.client = client;
        this.cleanup = new Cleanup(() -> client.namespaces().withName(NAMESPACE).delete());
    }

    /** Builds their image and loads it into the cluster. */
    public static void load(Path root, EmbeddedCluster cluster) {
        String archive = new Command(
                        List.of(root.resolve("tools/launch/busybox-image").toString()), Map.of())
                .runWithProgress(IMAGE_BUILD);
        cluster.load(Path.of(archive.strip()));
    }

    /**
     * Starts the pods, and returns when all are running.
     *
     * @param maxLifetime the time after which they end, even if this process was killed
     */
    public static NoisyNeighbours start(KubernetesClient client, int count, Duration maxLifetime) {
        client.namespaces()
                .withName(NAMESPACE)
                .waitUntilCondition(Objects::isNull, GONE.toMillis(), TimeUnit.MILLISECONDS);
        NoisyNeighbours neighbours = new NoisyNeighbours(client);
        try {
            neighbours.apply(count, maxLifetime);
            neighbours.awaitBusy(count);
            return neighbours;
        } catch (RuntimeException failure) {
            neighbours.close();
            throw failure;
        }
    }

    private void apply(int count, Duration maxLifetime) {
        for (HasMetadata item : items()) {
            if (item instanceof Job job) {
                job.getSpec().setParallelism(count);
                job.getSpec().setCompletions(count);
                job.getSpec().getTemplate().getSpec().setActiveDeadlineSeconds(maxLifetime.toSeconds());
            }
            client.resource(item).forceConflicts().serverSideApply();
        }
    }

    private void awaitBusy(int count) {
        if (!Poll.within(STARTED, POLL, () -> running() >= count)) {
            throw new CommandFailure(running() + " of " + count + " neighbours run after " + STARTED.toSeconds()
                    + " s: kubectl -n " + NAMESPACE + " describe pods");
        }
    }

    private long running() {
        return client.pods().inNamespace(NAMESPACE).list().getItems().stream()
                .map(Pod::getStatus)
                .filter(status -> "Running".equals(status.getPhase()))
                .count();
    }

    private List<HasMetadata> items() {
        try (InputStream yaml = Objects.requireNonNull(NoisyNeighbours.class.getResourceAsStream("neighbours.yaml"))) {
            return client.load(yaml).items();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public void close() {
        cleanup.close();
    }
}
