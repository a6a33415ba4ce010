package dev.fusebox.operator.identity;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Writes an object into each namespace that needs it: once, and again when new pods appear, because the namespace may
 * have been recreated. A failure in one namespace, such as a terminating one, does not delay the others. Not
 * thread-safe.
 */
final class NamespaceWriter {
    private final Supplier<Map<String, Long>> namespaces;
    private final Consumer<String> write;
    private final Map<String, Long> written = new HashMap<>();

    /**
     * Creates a writer that has written nothing yet.
     *
     * @param namespaces the namespaces that need the object, each with a number whose change causes a new write
     * @param write writes to one namespace; after a {@link KubernetesClientException} the next run retries
     */
    NamespaceWriter(Supplier<Map<String, Long>> namespaces, Consumer<String> write) {
        this.namespaces = namespaces;
        this.write = write;
    }

    /** Writes the object wherever it may be missing. Throws the last failure after trying all namespaces. */
    void run() {
        Map<String, Long> wanted = namespaces.get();
        written.keySet().retainAll(wanted.keySet());
        Optional<KubernetesClientException> last = Optional.empty();
        for (Map.Entry<String, Long> one : wanted.entrySet()) {
            if (!one.getValue().equals(written.get(one.getKey()))) {
                try {
                    write.accept(one.getKey());
                    written.put(one.getKey(), one.getValue());
                } catch (KubernetesClientException refused) {
                    last = Optional.of(refused);
                }
            }
        }
        if (last.isPresent()) {
            throw last.get();
        }
    }

    /** Makes the next run write to all namespaces, because the object may have changed or been deleted. */
    void forget() {
        written.clear();
    }
}
