package dev.fusebox.operator.identity;

import dev.fusebox.operator.kubernetes.requests.ErrorText;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the namespaces that ask for injection to those that need the authorities. The kubelet takes up to 90 s to mount
 * a ConfigMap that is created after its pod, so it should be there first. Not thread-safe; blocks for two requests.
 */
public final class LabelledNamespaces implements Supplier<Map<String, Long>> {
    private static final Logger LOG = LoggerFactory.getLogger(LabelledNamespaces.class);
    private static final long LIST_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final KubernetesClient client;
    private final Supplier<Map<String, Long>> inUse;
    private final LongSupplier clock;

    /** Each with the hash of its UID, so that a namespace that was created again is written again. */
    private Map<String, Long> labelled = Map.of();

    private long dueNanos;
    private boolean failing;

    /**
     * Creates a supplier that lists the namespaces at its first call, and then every 10 s.
     *
     * @param inUse the namespaces with groups or agents, whose numbers are kept
     * @param clock monotonic nanoseconds
     */
    public LabelledNamespaces(KubernetesClient client, Supplier<Map<String, Long>> inUse, LongSupplier clock) {
        this.client = client;
        this.inUse = inUse;
        this.clock = clock;
        this.dueNanos = clock.getAsLong();
    }

    @Override
    public Map<String, Long> get() {
        if (clock.getAsLong() - dueNanos >= 0) {
            list();
            dueNanos = clock.getAsLong() + LIST_NANOS;
        }
        Map<String, Long> all = new HashMap<>(labelled);
        all.putAll(inUse.get());
        return all;
    }

    private void list() {
        try {
            labelled = Stream.of("fusebox.dev/inject=true", "fusebox.dev/group")
                    .flatMap(selector -> client.namespaces().withLabelSelector(selector).list().getItems().stream())
                    .map(Namespace::getMetadata)
                    .filter(metadata -> metadata.getDeletionTimestamp() == null)
                    .collect(Collectors.toMap(
                            ObjectMeta::getName,
                            metadata -> (long) metadata.getUid().hashCode(),
                            (first, second) -> second));
            failing = false;
        } catch (KubernetesClientException refused) {
            if (!failing) {
                LOG.info(
                        "cannot list namespaces, trying again: {}. Until then, a new namespace gets the ConfigMap {}"
                                + " with its first group or agent",
                        ErrorText.line(refused),
                        AuthorityStore.NAME);
            }
            failing = true;
        }
    }
}
