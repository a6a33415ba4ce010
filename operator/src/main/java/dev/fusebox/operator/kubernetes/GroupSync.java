package dev.fusebox.operator.kubernetes;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.status.InvalidSpec;
import dev.fusebox.operator.status.StatusComposer;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The steps of a reconciliation that need no client: passes a FailureGroup to the hub, and composes the status that the
 * hub has for it.
 *
 * @param inputs queues an input for the hub
 */
public record GroupSync(Hub hub, Consumer<HubInput> inputs) {
    /** Returns {@code namespace/name}, the hub's key for the group. */
    public static String key(FailureGroup group) {
        return group.getMetadata().getNamespace() + "/" + group.getMetadata().getName();
    }

    /** Returns the input that reports the group's deletion. */
    public static HubInput deleted(FailureGroup group) {
        return new HubInput.GroupDeleted(key(group), group.getMetadata().getUid());
    }

    /**
     * Returns whether a cached copy has the hub's status. If not, the group must be read from the API server: the cache
     * may lack a write of the previous leader, or a recent one of this leader.
     */
    public boolean isUpToDate(FailureGroup copy, Instant wall) {
        return published(copy)
                .filter(state -> hasStatus(copy, compose(copy, state, wall)))
                .isPresent();
    }

    /** Passes the group to the hub and returns the desired status; empty if the hub has published none. */
    public Optional<FailureGroupStatus> sync(FailureGroup group, long nowNanos, Instant wall) {
        Optional<FailureGroupStatus> stored = Optional.ofNullable(group.getStatus());
        try {
            inputs.accept(new HubInput.GroupRead(
                    SpecReader.spec(group), StatusReader.stored(stored, nowNanos), StoredHistory.of(group)));
        } catch (IllegalArgumentException contradiction) {
            inputs.accept(new HubInput.GroupInvalid(key(group)));
            return Optional.of(InvalidSpec.status(
                    String.valueOf(contradiction.getMessage()),
                    group.getMetadata().getGeneration(),
                    stored,
                    wall));
        }
        Optional<GroupState> published = published(group);
        published
                .map(GroupState::life)
                .filter(life(group)::equals)
                .map(life ->
                        new HubInput.EpochStored(key(group), group.getMetadata().getUid(), life))
                .ifPresent(inputs);
        return published.map(state -> compose(group, state, wall));
    }

    /** Returns whether writing that status would change nothing. */
    public static boolean hasStatus(FailureGroup group, FailureGroupStatus status) {
        return Optional.ofNullable(group.getStatus())
                .map(StatusComposer::summary)
                .map(Serialization::asJson)
                .filter(Serialization.asJson(status)::equals)
                .isPresent();
    }

    /**
     * Builds the object to apply: all fields of this field manager, and the resource version that was read. The version
     * makes the API server refuse writes of a deposed leader, and writes based on a stale copy.
     */
    public static FailureGroup document(FailureGroup group, FailureGroupStatus status) {
        FailureGroup document = new FailureGroup();
        document.setMetadata(new ObjectMetaBuilder()
                .withNamespace(group.getMetadata().getNamespace())
                .withName(group.getMetadata().getName())
                .withResourceVersion(group.getMetadata().getResourceVersion())
                .build());
        document.setStatus(StatusComposer.summary(status));
        return document;
    }

    /** Returns the stored epoch and fuse. */
    public static GroupState.EpochState life(FailureGroup group) {
        return StatusReader.life(Optional.ofNullable(group.getStatus()));
    }

    private Optional<GroupState> published(FailureGroup group) {
        return hub.published(key(group), group.getMetadata().getUid());
    }

    private static FailureGroupStatus compose(FailureGroup group, GroupState state, Instant wall) {
        return StatusComposer.compose(state, Optional.ofNullable(group.getStatus()), wall);
    }
}
