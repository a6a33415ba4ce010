package dev.fusebox.operator.kubernetes.releases;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Tells whether a created group may get a field of the spec that an earlier release lacks. It reads the replicas in the
 * client's own namespace. Its clock gives monotonic nanoseconds. Not thread-safe.
 */
public final class FieldSupport {
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final KubernetesClient client;
    private final LongSupplier clock;
    private final Release first;
    private final BooleanSupplier definitionLacksField;
    private Optional<Boolean> latest = Optional.empty();
    private long dueNanos;

    private FieldSupport(
            KubernetesClient client, LongSupplier clock, Release first, BooleanSupplier definitionLacksField) {
        this.client = client;
        this.clock = clock;
        this.first = first;
        this.definitionLacksField = definitionLacksField;
        this.dueNanos = clock.getAsLong();
    }

    /** Returns the reader for remediation.replace. No replica starts under a definition that lacks this field. */
    public static FieldSupport ofReplace(KubernetesClient client, LongSupplier clock) {
        return new FieldSupport(
                client, clock, Release.of("spec.remediation.replace").orElseThrow(), () -> false);
    }

    /**
     * Returns the reader for remediation.maxSecondsWithoutProgress. A replica also starts under a definition without
     * it.
     */
    public static FieldSupport ofProgressLimit(KubernetesClient client, LongSupplier clock) {
        return new FieldSupport(
                client, clock, Release.V0_6, () -> lacks(client, "spec.remediation.maxSecondsWithoutProgress"));
    }

    /** Returns empty if the replicas cannot be listed. Asks the API server at most once in ten seconds. */
    public Optional<Boolean> isKnown() {
        if (clock.getAsLong() - dueNanos >= 0) {
            try {
                List<Pod> replicas = MixedReplicas.live(client);
                boolean inAllReplicas = MixedReplicas.runOneImage(replicas)
                        || replicas.stream().noneMatch(pod -> MixedReplicas.isOlder(pod, first));
                latest = Optional.of(inAllReplicas && !definitionLacksField.getAsBoolean());
            } catch (KubernetesClientException unknown) {
                latest = Optional.empty();
            }
            dueNanos = clock.getAsLong() + VALID_NANOS;
        }
        return latest;
    }

    /** An API server that does not show its schema withholds nothing, as in {@link DefinitionCheck}. */
    private static boolean lacks(KubernetesClient client, String path) {
        try {
            return ServedSchema.lacks(DefinitionCheck.served(client), path);
        } catch (KubernetesClientException | JsonProcessingException unreadable) {
            return false;
        }
    }
}
