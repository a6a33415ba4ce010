package dev.fusebox.operator;

import dev.fusebox.operator.kubernetes.GroupReconciler;
import dev.fusebox.operator.kubernetes.requests.ErrorText;
import dev.fusebox.operator.kubernetes.watches.GroupStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.RuntimeInfo;
import io.javaoperatorsdk.operator.api.config.Cloner;
import io.javaoperatorsdk.operator.health.EventSourceHealthIndicator;
import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import io.javaoperatorsdk.operator.health.InformerWrappingEventSourceHealthIndicator;
import io.javaoperatorsdk.operator.health.Status;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the watches and the reconciler. Both keep trying during an outage of the API server. */
final class ControllerManager implements AutoCloseable {
    private static final long GROUP_PAGE_SIZE = 100;

    /** More writes at once only take longer each, and their buffers then outlive the young generation. */
    private static final int RECONCILE_THREADS = 10;

    private static final long POLL_MILLISECONDS = 250;
    private static final long LONGEST_WAIT_MILLISECONDS = 5_000;

    /** How long startup waits for the first list. The watches keep trying afterwards. */
    private static final Duration FIRST_LIST_TIMEOUT = Duration.ofSeconds(10);

    private final Operator operator;
    private final GroupReconciler reconciler;
    private volatile boolean synced;
    private volatile Optional<String> fault = Optional.empty();

    /** Sets up the watches without starting them. An empty {@code namespaces} means all namespaces. */
    ControllerManager(KubernetesClient client, Set<String> namespaces, GroupReconciler reconciler) {
        this.reconciler = reconciler;
        this.operator = new Operator(o -> o.withKubernetesClient(client)
                .withCloseClientOnStop(false)
                .withConcurrentReconciliationThreads(RECONCILE_THREADS)
                .withStopOnInformerErrorDuringStartup(false)
                .withCacheSyncTimeout(FIRST_LIST_TIMEOUT)
                .withInformerStoppedHandler((informer, cause) -> informerStopped(cause))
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

    /** Starts the watches, and waits a limited time for their first lists. */
    void start() {
        operator.start();
    }

    /**
     * Waits until all caches have synced. The pods of a large cluster take longer to list than {@link #start} waits, and
     * a leader would take the members that are not listed yet for deleted.
     */
    void awaitSynced() throws InterruptedException {
        while (!synced()) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLISECONDS);
        }
    }

    /** Returns whether all caches have synced once. Stays true during a later outage of the API server. */
    boolean synced() {
        if (!synced) {
            RuntimeInfo now = operator.getRuntimeInfo();
            synced = now.isStarted()
                    && now.getRegisteredControllers().stream()
                            .flatMap(controller ->
                                    controller
                                            .getControllerHealthInfo()
                                            .eventSourceHealthIndicators()
                                            .values()
                                            .stream())
                            .allMatch(ControllerManager::hasSynced);
        }
        return synced;
    }

    /** Returns why a watch of FailureGroups has ended for good. The other watches retry after every error. */
    Optional<String> fault() {
        return fault;
    }

    @Override
    public void close() {
        reconciler.watchEnds();
        operator.stop();
    }

    /** The SDK's own status also demands an open watch, which the complete list does not need. */
    private static boolean hasSynced(EventSourceHealthIndicator source) {
        return source instanceof InformerWrappingEventSourceHealthIndicator<?> groups
                ? groups.informerHealthIndicators().values().stream().allMatch(InformerHealthIndicator::hasSynced)
                : source.getStatus() != Status.UNHEALTHY;
    }

    private void informerStopped(@Nullable Throwable cause) {
        if (cause != null) {
            fault = Optional.of("the watch of FailureGroups has stopped (" + ErrorText.line(cause) + ")");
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
}
