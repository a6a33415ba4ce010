package dev.fusebox.operator.kubernetes.watches;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.kubernetes.requests.ErrorText;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.health.Status;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An event source for objects that groups depend on. Startup waits a limited time for the first list. An error or a
 * missing right, at startup or later, is logged once and retried, and never ends the process. Only metadata is cached.
 *
 * <p>The SDK's informer source does not fit: it installs its own exception handler, so it cannot report a missing
 * right.
 */
final class ResilientEventSource<T extends HasMetadata> extends AbstractEventSource<T, FailureGroup> {
    private static final Logger LOG = LoggerFactory.getLogger(ResilientEventSource.class);

    /** Objects per list page. All pods of a large cluster would not fit in memory at once. */
    static final long PAGE = 250;

    private static final long FIRST_LIST_SECONDS = 10;
    private static final long CHECK_MILLISECONDS = 1_000;

    private final SharedIndexInformer<T> informer;
    private final List<RbacPermission> needs;
    private final DeniedPermissions rights;
    private final Consumer<Boolean> connected;
    private final CountDownLatch answered = new CountDownLatch(1);
    private final Thread checks;
    private volatile boolean warned;

    /**
     * Creates a source without starting it.
     *
     * @param what the objects to watch, such as all pods
     * @param blank creates an empty object
     * @param namespace empty for the whole cluster
     * @param without what does not work while the right is missing, for the log
     * @param connected receives once per second whether the watch is connected
     */
    ResilientEventSource(
            Class<T> type,
            Informable<T> what,
            Supplier<T> blank,
            String namespace,
            String without,
            DeniedPermissions rights,
            Consumer<T> onChange,
            Consumer<T> onRemove,
            Consumer<Boolean> connected) {
        super(type, (HasMetadata.getFullResourceName(type) + " " + namespace).strip());
        String resource = HasMetadata.getFullResourceName(type);
        this.rights = rights;
        this.connected = connected;
        this.needs = List.of(
                new RbacPermission("list", resource, namespace), new RbacPermission("watch", resource, namespace));
        this.informer = what.withLimit(PAGE)
                .runnableInformer(0)
                .removeNamespaceIndex()
                .itemStore(new MetadataStore<>(blank))
                .addEventHandler(new Handler<>(onChange, onRemove))
                .exceptionHandler((started, fault) -> onWatchError(fault, without));
        this.checks = Thread.ofVirtual().name("watch of " + name()).unstarted(this::check);
    }

    private record Handler<T extends HasMetadata>(Consumer<T> onChange, Consumer<T> onRemove)
            implements ResourceEventHandler<T> {
        @Override
        public void onAdd(T object) {
            onChange.accept(object);
        }

        /**
         * Handles an update. An object that was deleted and recreated while the watch was down arrives as one update.
         */
        @Override
        public void onUpdate(T before, T object) {
            if (!before.getMetadata().getUid().equals(object.getMetadata().getUid())) {
                onRemove.accept(before);
            }
            onChange.accept(object);
        }

        @Override
        public void onDelete(T object, boolean finalStateUnknown) {
            onRemove.accept(object);
        }
    }

    @Override
    public void start() {
        super.start();
        informer.start().thenRun(answered::countDown);
        checks.start();
        try {
            if (!answered.await(FIRST_LIST_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn(
                        "watch of {}: the API server has not sent the list yet; the operator starts without it, and keeps trying",
                        name());
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void stop() {
        super.stop();
        checks.interrupt();
        informer.close();
    }

    /** Returns healthy once the cache has synced; unknown if a right is missing, so that readiness does not wait. */
    @Override
    public Status getStatus() {
        return informer.hasSynced() ? Status.HEALTHY : answered.getCount() == 0 ? Status.UNKNOWN : Status.UNHEALTHY;
    }

    /** Returns nothing, because the hub keeps the facts. */
    @Override
    public Set<T> getSecondaryResources(FailureGroup group) {
        return Set.of();
    }

    private boolean onWatchError(Throwable fault, String without) {
        if (denied(fault)) {
            // The error does not name the refused verb. If a list has succeeded, it was the watch.
            boolean watch = !Objects.requireNonNullElse(informer.lastSyncResourceVersion(), "")
                    .isEmpty();
            rights.denied(needs.get(watch ? 1 : 0), without);
            answered.countDown();
        } else if (!warned) {
            warned = true;
            LOG.warn("watch of {}: {}; trying again", name(), ErrorText.line(fault));
        }
        return true;
    }

    private static boolean denied(Throwable fault) {
        return fault instanceof KubernetesClientException refused
                        && refused.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                || fault.getCause() != null && denied(fault.getCause());
    }

    private void check() {
        try {
            while (true) {
                boolean now = informer.isWatching();
                connected.accept(now);
                if (now) {
                    warned = false;
                    needs.forEach(rights::granted);
                }
                TimeUnit.MILLISECONDS.sleep(CHECK_MILLISECONDS);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
