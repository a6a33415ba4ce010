package dev.fusebox.operator.kubernetes;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.kubernetes.requests.ErrorText;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Migrates the FailureGroups that release 0.1.0 has stored. It removes a finalizer that would block deletion for ever,
 * and the intent of an unfinished action. Runs on the leader, and also covers terminating groups, which the SDK passes
 * to no reconciler.
 */
record GroupMigration(
        KubernetesClient client, Cache<FailureGroup> groups, BooleanSupplier leads, BooleanSupplier hasTerm)
        implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMigration.class);
    private static final String FINALIZER = "fusebox.dev/undo-cordons";
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final long INTERVAL_SECONDS = 5;

    /** Cleans up periodically until the term ends. Skips its turn while the Lease awaits its renewal. */
    @Override
    public void run() {
        try {
            while (hasTerm.getAsBoolean()) {
                groups.list(g -> g.hasFinalizer(FINALIZER) || hasIntent(g))
                        .filter(g -> leads.getAsBoolean())
                        .forEach(this::clean);
                TimeUnit.SECONDS.sleep(leads.getAsBoolean() ? INTERVAL_SECONDS : 1);
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean hasIntent(FailureGroup group) {
        return group.getStatus() != null && group.getStatus().unknownFields.get("intent") != null;
    }

    private void clean(FailureGroup group) {
        Resource<FailureGroup> there = client.resource(group);
        try {
            if (hasIntent(group)) {
                there.subresource("status").patch(MERGE, "{\"status\": {\"intent\": null}}");
            }
            if (group.hasFinalizer(FINALIZER)) {
                Optional.ofNullable(there.get()).ifPresent(now -> there.patch(MERGE, withoutFinalizer(now)));
            }
        } catch (KubernetesClientException fault) {
            LOG.warn(
                    "group={} still has the finalizer or status.intent of version 0.1.0, trying again to remove it: {}",
                    GroupSync.key(group),
                    ErrorText.line(fault));
        }
    }

    /** Returns a patch that is conditional on the version read, because other finalizers may change concurrently. */
    private static String withoutFinalizer(FailureGroup group) {
        List<String> others = group.getMetadata().getFinalizers().stream()
                .filter(f -> !f.equals(FINALIZER))
                .toList();
        return Serialization.asJson(Map.of(
                "metadata", Map.of("resourceVersion", group.getMetadata().getResourceVersion(), "finalizers", others)));
    }
}
