package dev.fusebox.operator.kubernetes;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.status.EventComposer;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The hub as an event source: each word of it about a group makes the SDK look at that group. What becomes of the objects goes the other
 * way: the hub hears which groups end, and people what changed in a status, once it stands on the API server.
 */
final class StatusTrigger extends SimpleInboundEventSource<FailureGroup> implements ResourceEventAware<FailureGroup> {
    private final Hub hub;
    private final BooleanSupplier leads;
    private final EventQueue events;

    StatusTrigger(Hub hub, BooleanSupplier leads, EventQueue events) {
        super("hub");
        this.hub = hub;
        this.leads = leads;
        this.events = events;
    }

    /** {@code namespace/name}, as the hub names groups. */
    static String key(FailureGroup group) {
        return group.getMetadata().getNamespace() + "/" + group.getMetadata().getName();
    }

    void enqueue(String key) {
        int slash = key.indexOf('/');
        propagateEvent(new ResourceID(key.substring(slash + 1), key.substring(0, slash)));
    }

    /** What was deleted and made again under its name while nobody watched comes as one update. */
    @Override
    public void onResourceUpdated(FailureGroup now, FailureGroup before) {
        ObjectMeta metadata = now.getMetadata();
        if (now.isMarkedForDeletion()
                || !metadata.getUid().equals(before.getMetadata().getUid())) {
            onResourceDeleted(before);
        } else if (leads.getAsBoolean()) {
            Optional<FailureGroupStatus> old = Optional.ofNullable(before.getStatus());
            Optional.ofNullable(now.getStatus()).stream()
                    // A status without counts is by somebody else's hand.
                    .filter(status -> status.members != null)
                    .flatMap(status -> EventComposer.between(old, status).stream())
                    .forEach(event ->
                            events.offer(metadata.getNamespace(), metadata.getName(), metadata.getUid(), event));
        }
    }

    @Override
    public void onResourceDeleted(FailureGroup group) {
        hub.remove(key(group), group.getMetadata().getUid());
    }
}
