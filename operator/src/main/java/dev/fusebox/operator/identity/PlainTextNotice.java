package dev.fusebox.operator.identity;

import dev.fusebox.operator.kubernetes.ErrorText;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies agents that have a token that this operator issues no certificates, so that they stop waiting for one.
 * Agents trust the ConfigMap in their own namespace for this, not the server at the operator's address.
 */
public final class PlainTextNotice implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PlainTextNotice.class);
    private static final long SYNC_SECONDS = 2;

    private final NamespaceWriter writer;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("identity").daemon().factory());
    private String lastError = "";

    /**
     * Starts the background thread.
     *
     * @param namespaces namespaces with agents that could get a certificate, each with a number that grows with every
     *     new agent; empty on a follower
     */
    public PlainTextNotice(KubernetesClient client, Supplier<Map<String, Long>> namespaces) {
        this.writer = new NamespaceWriter(namespaces, namespace -> AuthorityStore.publishPlainText(client, namespace));
        thread.scheduleWithFixedDelay(this::sync, 0, SYNC_SECONDS, TimeUnit.SECONDS);
    }

    private void sync() {
        try {
            writer.run();
            lastError = "";
        } catch (KubernetesClientException refused) {
            String line = ErrorText.line(refused);
            if (!line.equals(lastError)) {
                lastError = line;
                LOG.warn(
                        "cannot write the ConfigMap {}, trying again: {}. Until then, agents with a token wait for"
                                + " certificates, which this operator does not issue. Let the operator write it, or start"
                                + " these agents with --insecure",
                        AuthorityStore.NAME,
                        line);
            }
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
