package dev.fusebox.operator;

import dev.fusebox.operator.kubernetes.ErrorText;
import dev.fusebox.operator.kubernetes.GroupReconciler;
import dev.fusebox.operator.kubernetes.GroupStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.RuntimeInfo;
import io.javaoperatorsdk.operator.api.config.Cloner;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the watches and the reconciler. Starts once the API server is reachable, and survives later outages. */
final class ControllerManager implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerManager.class);
    private static final long GROUP_PAGE_SIZE = 100;

    /** More writes at once only take longer each, and their buffers then outlive the young generation. */
    private static final int RECONCILE_THREADS = 10;

    private static final long FIRST_WAIT_MILLISECONDS = 250;
    private static final long LONGEST_WAIT_MILLISECONDS = 5_000;

    /** How long startup waits for the first list. The watches keep trying afterwards. */
    private static final Duration FIRST_LIST_TIMEOUT = Duration.ofSeconds(10);

    private final KubernetesClient client;
    private final Operator operator;
    private volatile boolean synced;
    private volatile boolean informerFailed;

    /** Sets up the watches without starting them. An empty {@code namespaces} means all namespaces. */
    ControllerManager(KubernetesClient client, Set<String> namespaces, GroupReconciler reconciler) {
        this.client = client;
        this.operator = new Operator(o -> o.withKubernetesClient(client)
                .withCloseClientOnStop(false)
                .withConcurrentReconciliationThreads(RECONCILE_THREADS)
                .withStopOnInformerErrorDuringStartup(false)
                .withCacheSyncTimeout(FIRST_LIST_TIMEOUT)
                .withInformerStoppedHandler((informer, fault) -> informerStopped(fault))
                .withResourceCloner(new SharingCloner())
                .withUseSSAToPatchPrimaryResource(true));
        operator.register(reconciler, config -> {
            config.withRetry(new GenericRetry()
                    .setInitialInterval(Duration.ofMillis(200))
                    .setMaxInterval(LONGEST_WAIT_MILLISECONDS)
                    .withoutMaxAttempts());
            config.withInformerListLimit(GROUP_PAGE_SIZE);
            // The SDK would share the store among the informers of several namespaces, which then delete each other's
            // groups.
            if (namespaces.size() <= 1) {
                config.withItemStore(new GroupStore());
            }
            if (!namespaces.isEmpty()) {
                config.settingNamespaces(namespaces);
            }
        });
    }

    /** Waits for the API server with back-off, then starts the watches. Returns when they run, or when interrupted. */
    void start() throws InterruptedException {
        long bound = FIRST_WAIT_MILLISECONDS;
        while (!reachable()) {
            TimeUnit.MILLISECONDS.sleep(1 + ThreadLocalRandom.current().nextLong(bound));
            bound = Math.min(LONGEST_WAIT_MILLISECONDS, 2 * bound);
        }
        operator.start();
    }

    /**
     * Waits until all caches have synced. The pods of a large cluster take longer to list than {@link #start} waits, and
     * a leader would take the members that are not listed yet for deleted.
     */
    void awaitSynced() throws InterruptedException {
        while (!synced()) {
            TimeUnit.MILLISECONDS.sleep(FIRST_WAIT_MILLISECONDS);
        }
    }

    /** Returns whether all caches have synced once. Stays true during a later outage of the API server. */
    boolean synced() {
        if (!synced) {
            RuntimeInfo now = operator.getRuntimeInfo();
            synced = now.isStarted() && now.allEventSourcesAreHealthy();
        }
        return synced;
    }

    /**
     * Returns whether a watch of FailureGroups has ended for good, which only a restart mends. The other watches retry
     * after every error.
     */
    boolean informerFailed() {
        return informerFailed;
    }

    @Override
    public void close() {
        operator.stop();
    }

    private void informerStopped(@Nullable Throwable fault) {
        if (fault != null) {
            LOG.error(
                    "the watch of FailureGroups has stopped, so /healthz fails until the operator is restarted: {}",
                    ErrorText.line(fault));
            informerFailed = true;
        }
    }

    /**
     * Hands the reconciler the cached group, which it never changes. The SDK's copy goes through JSON, and would lose
     * the group's unknown values.
     */
    private static final class SharingCloner implements Cloner {
        @Override
        public <R extends HasMetadata> R clone(R object) {
            return object;
        }
    }

    private boolean reachable() {
        try {
            client.getKubernetesVersion();
            return true;
        } catch (KubernetesClientException absent) {
            LOG.warn("the API server does not answer yet, trying again: {}", ErrorText.line(absent));
            return false;
        }
    }
}
