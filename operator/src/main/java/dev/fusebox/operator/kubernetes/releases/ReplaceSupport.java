package dev.fusebox.operator.kubernetes.releases;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Tells whether all replicas of the operator know the field remediation.replace. Not thread-safe. */
public final class ReplaceSupport {
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Release FIRST = Release.of("spec.remediation.replace").orElseThrow();

    private final KubernetesClient client;
    private final LongSupplier clock;
    private Optional<Boolean> latest = Optional.empty();
    private long dueNanos;

    /** Creates a reader of the client's own namespace. The clock gives monotonic nanoseconds. */
    public ReplaceSupport(KubernetesClient client, LongSupplier clock) {
        this.client = client;
        this.clock = clock;
        this.dueNanos = clock.getAsLong();
    }

    /** Returns empty if the replicas cannot be listed. Sends at most one request in ten seconds. */
    public Optional<Boolean> inAllReplicas() {
        if (clock.getAsLong() - dueNanos >= 0) {
            try {
                List<Pod> replicas = MixedReplicas.live(client);
                latest = Optional.of(MixedReplicas.runOneImage(replicas)
                        || replicas.stream().noneMatch(pod -> MixedReplicas.isOlder(pod, FIRST)));
            } catch (KubernetesClientException unknown) {
                latest = Optional.empty();
            }
            dueNanos = clock.getAsLong() + VALID_NANOS;
        }
        return latest;
    }
}
