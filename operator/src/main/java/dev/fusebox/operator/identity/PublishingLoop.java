package dev.fusebox.operator.identity;

import dev.fusebox.operator.kubernetes.requests.ErrorText;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the ConfigMap for agents in each namespace that needs it, on a thread of its own. All copies are written again
 * every ten minutes, which replaces deleted ones.
 */
public final class PublishingLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PublishingLoop.class);
    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(10);

    /** Short, because the agent of a new pod waits for the ConfigMap. */
    private static final long SYNC_MILLISECONDS = 250;

    private static final long RETRY_MILLISECONDS = 2_000;

    private final Content content;
    private final NamespaceWriter writer;
    private final String warning;
    private final Clock wall;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("identity").daemon().factory());
    private Instant refreshedAt = Instant.EPOCH;
    private String lastError = "";

    /** What the writer publishes. */
    interface Content {
        /** Brings the content up to date, before all copies are written. */
        void refresh(Instant now) throws GeneralSecurityException;
    }

    /**
     * Starts the thread.
     *
     * @param warning is logged for each new error, which takes the place of its {@code {}}
     */
    PublishingLoop(Content content, NamespaceWriter writer, String warning, Clock wall) {
        this.content = content;
        this.writer = writer;
        this.warning = warning;
        this.wall = wall;
        thread.execute(this::sync);
    }

    /**
     * Starts to notify agents with a token that this operator issues no certificates, so that they stop waiting for
     * one. Agents trust the ConfigMap in their own namespace for this, not the server at the operator's address.
     *
     * @param namespaces namespaces with such agents, each with a number that changes with every new agent
     */
    public static PublishingLoop ofPlainTextNotice(
            KubernetesClient client, Supplier<Map<String, Long>> namespaces, Clock wall) {
        return new PublishingLoop(
                now -> {},
                new NamespaceWriter(namespaces, namespace -> AuthorityStore.publishPlainText(client, namespace)),
                "cannot write the ConfigMap " + AuthorityStore.NAME + ", trying again: {}. Until then, agents with a"
                        + " token wait for certificates, which this operator does not issue. Let the operator write"
                        + " it, or start these agents with --insecure",
                wall);
    }

    private void sync() {
        try {
            Instant now = wall.instant();
            // The wall clock jumps back when a clock that was ahead is corrected.
            if (now.isBefore(refreshedAt) || !now.isBefore(refreshedAt.plus(REFRESH_INTERVAL))) {
                content.refresh(now);
                writer.forget();
                refreshedAt = now;
            }
            writer.run();
            lastError = "";
        } catch (RuntimeException | GeneralSecurityException fault) {
            // Any exception that left this method would end the publishing without a word.
            String line = ErrorText.line(fault);
            if (!line.equals(lastError)) {
                lastError = line;
                LOG.warn(warning, line);
            }
        }
        thread.schedule(
                this::sync, lastError.isEmpty() ? SYNC_MILLISECONDS : RETRY_MILLISECONDS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
