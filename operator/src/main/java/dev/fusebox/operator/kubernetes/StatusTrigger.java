package dev.fusebox.operator.kubernetes;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.kubernetes.events.EventQueue;
import dev.fusebox.operator.status.EventComposer;
import dev.fusebox.operator.status.GroupEvent;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The event source by which the hub triggers the reconciliation of a group. It also handles changes of FailureGroups:
 * it reports deletions and stored epochs to the hub, and emits events for a status change once that is persisted.
 * It goes on while the Lease awaits its renewal, because the {@link EventQueue} holds the events back.
 */
final class StatusTrigger extends SimpleInboundEventSource<FailureGroup> implements ResourceEventAware<FailureGroup> {
    private final GroupSync groups;
    private final BooleanSupplier hasTerm;
    private final EventQueue events;

    StatusTrigger(GroupSync groups, BooleanSupplier hasTerm, EventQueue events) {
        super("hub");
        this.groups = groups;
        this.hasTerm = hasTerm;
        this.events = events;
    }

    void enqueue(String key) {
        int slash = key.indexOf('/');
        propagateEvent(new ResourceID(key.substring(slash + 1), key.substring(0, slash)));
    }

    /** Handles an update. A group that was deleted and recreated while the watch was down arrives as one update. */
    @Override
    public void onResourceUpdated(FailureGroup now, FailureGroup before) {
        ObjectMeta metadata = now.getMetadata();
        if (now.isMarkedForDeletion()
                || !metadata.getUid().equals(before.getMetadata().getUid())) {
            onResourceDeleted(before);
        } else if (hasTerm.getAsBoolean()) {
            // Members wait for this, and the reconciliation may be queued behind hundreds of other groups.
            groups.confirmEpoch(now);
            eventsBetween(before, now)
                    .forEach(event ->
                            events.offer(metadata.getNamespace(), metadata.getName(), metadata.getUid(), event));
        }
    }

    /** Returns the events for a change. A field with an unknown value reads as absent, which is no change. */
    static List<GroupEvent> eventsBetween(FailureGroup before, FailureGroup now) {
        List<GroupEvent> all = new ArrayList<>();
        if (GroupSync.isReadable(now, "spec.remediation")) {
            RemovedPauses.between(before, now).ifPresent(all::add);
        }
        Optional<FailureGroupStatus> old = Optional.ofNullable(before.getStatus());
        FailureGroupStatus status = now.getStatus();
        if (status != null) {
            EventComposer.invalid(old, status).ifPresent(all::add);
            // A status without counts was not composed from the hub's state.
            if (status.members != null
                    && GroupSync.isReadable(before, "status")
                    && GroupSync.isReadable(now, "status")) {
                all.addAll(EventComposer.between(old, status));
            }
        }
        return all;
    }

    @Override
    public void onResourceDeleted(FailureGroup group) {
        groups.deleted(group);
    }
}
