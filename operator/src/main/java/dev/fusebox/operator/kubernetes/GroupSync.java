package dev.fusebox.operator.kubernetes;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.readers.LabelsAndAnnotations;
import dev.fusebox.operator.kubernetes.readers.SpecReader;
import dev.fusebox.operator.kubernetes.readers.StatusReader;
import dev.fusebox.operator.kubernetes.requests.StoredHistory;
import dev.fusebox.operator.status.EndedGroup;
import dev.fusebox.operator.status.InvalidSpec;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.operator.status.UnknownValues;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The steps of a reconciliation that need no client: passes a FailureGroup to the hub, and composes the status that the
 * hub has for it. Thread-safe.
 */
public final class GroupSync {
    private final Hub hub;
    private final Consumer<HubInput> inputs;

    /** By key: the fingerprint of the last desired status, which a cached copy has once it is up to date. */
    private final Map<String, Integer> desired = new ConcurrentHashMap<>();

    /** Creates the steps for a hub. {@code inputs} queues an input for it. */
    public GroupSync(Hub hub, Consumer<HubInput> inputs) {
        this.hub = hub;
        this.inputs = inputs;
    }

    /** Returns {@code namespace/name}, the hub's key for the group. */
    public static String key(FailureGroup group) {
        return group.getMetadata().getNamespace() + "/" + group.getMetadata().getName();
    }

    /** Reports the group's deletion to the hub. */
    public void deleted(FailureGroup group) {
        desired.remove(key(group));
        inputs.accept(new HubInput.GroupDeleted(key(group), group.getMetadata().getUid()));
    }

    /**
     * Returns whether the group must be read from the API server: the cached copy may lack a write of the previous
     * leader, or lacks one of this leader.
     */
    public boolean mustRead(FailureGroup copy) {
        return published(copy).isEmpty()
                || copy.getStatus() == null
                || !Objects.equals(fingerprint(copy, copy.getStatus()), desired.get(key(copy)));
    }

    /** Tells the hub if the group's status has the epoch and fuse that the hub has published, or a hand-over. */
    public void confirmEpoch(FailureGroup group) {
        published(group)
                .filter(state -> isReadable(group, "status"))
                .map(GroupState::life)
                .filter(life(group)::equals)
                .map(life ->
                        new HubInput.EpochStored(key(group), group.getMetadata().getUid(), life))
                .ifPresent(inputs);
        Optional.ofNullable(group.getStatus())
                .map(status -> status.recovery)
                .filter(recovery -> StatusReader.number(recovery.handOvers) > 0)
                .map(_ -> new HubInput.HandOverStored(
                        key(group), group.getMetadata().getUid(), life(group).epoch()))
                .ifPresent(inputs);
        confirmNoFence(group);
    }

    /** An outdated copy proves nothing, because a later write may have stored a fence. */
    private void confirmNoFence(FailureGroup group) {
        published(group)
                .filter(state -> group.getStatus() != null && group.getStatus().fence == null)
                .filter(state -> state.selected().stream()
                        .anyMatch(pod -> pod.command().wrapped().isPresent()))
                .filter(_ -> !mustRead(group))
                .map(_ -> new HubInput.StoredWithoutFence(
                        key(group), group.getMetadata().getUid()))
                .ifPresent(inputs);
    }

    /**
     * Passes the group to the hub and returns the desired status; empty if the hub has published none. The status of a
     * group that is invalid or has an unknown value says so in its conditions.
     */
    public Optional<FailureGroupStatus> sync(FailureGroup group, long nowNanos, Instant wall) {
        return sync(group, nowNanos, wall, UnaryOperator.identity());
    }

    /** Does the same, and lets {@code writable} remove the fields that must not be written now. */
    Optional<FailureGroupStatus> sync(
            FailureGroup group, long nowNanos, Instant wall, UnaryOperator<FailureGroupStatus> writable) {
        if (EndedGroup.is(group)) {
            return end(group, wall).map(writable);
        }
        Optional<String> contradiction = submit(group, nowNanos);
        confirmEpoch(group);
        Optional<FailureGroupStatus> stored = Optional.ofNullable(group.getStatus());
        Optional<FailureGroupStatus> status = published(group)
                .filter(state -> isReadable(group, "status"))
                .map(state -> StatusComposer.compose(state, profile(group), stored, wall));
        if (contradiction.isPresent() || !group.unknownValues.isEmpty()) {
            // The hub's epochs are still written, or the job would get no next epoch after a burn.
            status.ifPresent(
                    next -> next.conditions = stored.map(s -> s.conditions).orElse(List.of()));
            Optional<FailureGroupStatus> rest = status.or(() -> stored);
            long generation = Objects.requireNonNullElse(group.getMetadata().getGeneration(), 0L);
            status = Optional.of(
                    group.unknownValues.isEmpty()
                            ? InvalidSpec.status(contradiction.orElseThrow(), generation, rest, wall)
                            : UnknownValues.status(group.unknownValues, generation, rest, wall));
        }
        status = status.map(writable);
        status.ifPresent(next -> desired.put(key(group), fingerprint(group, next)));
        confirmNoFence(group);
        return status;
    }

    /** Takes an ended group from the hub, and returns its last status; empty once that is stored. */
    private Optional<FailureGroupStatus> end(FailureGroup group, Instant wall) {
        Optional<FailureGroupStatus> stored = Optional.ofNullable(group.getStatus());
        Optional<GroupState> state = published(group);
        deleted(group);
        if (stored.filter(EndedGroup::isLast).isPresent() || !isReadable(group, "status")) {
            return Optional.empty();
        }
        FailureGroupStatus newest = state.map(its -> StatusComposer.compose(its, profile(group), stored, wall))
                .or(() -> stored)
                .orElseGet(FailureGroupStatus::new);
        return Optional.of(EndedGroup.status(
                newest, Objects.requireNonNullElse(group.getMetadata().getGeneration(), 0L), wall));
    }

    /**
     * Passes the group to the hub, and returns what is wrong if its spec contradicts itself. An unknown value is never
     * replaced by a guess: the hub gets the spec only if the value concerns repairs alone, which are then off.
     */
    private Optional<String> submit(FailureGroup group, long nowNanos) {
        if (!group.unknownValues.stream()
                .allMatch(value -> value.isIn("spec.remediation") || value.isIn("spec.fate"))) {
            inputs.accept(new HubInput.GroupInvalid(key(group)));
            return Optional.empty();
        }
        try {
            GroupSpec spec = SpecReader.spec(group);
            inputs.accept(new HubInput.GroupRead(
                    group.unknownValues.isEmpty() ? spec : spec.withoutRemediation(),
                    StatusReader.stored(Optional.ofNullable(group.getStatus()), nowNanos),
                    StoredHistory.of(group)));
            return Optional.empty();
        } catch (IllegalArgumentException contradiction) {
            inputs.accept(new HubInput.GroupInvalid(key(group)));
            return Optional.of(String.valueOf(contradiction.getMessage()));
        }
    }

    /** Returns whether the field at {@code path}, such as {@code status}, contains no unknown value. */
    static boolean isReadable(FailureGroup group, String path) {
        return group.unknownValues.stream().noneMatch(value -> value.isIn(path));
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
    public static EpochState life(FailureGroup group) {
        return StatusReader.life(Optional.ofNullable(group.getStatus()));
    }

    private static String profile(FailureGroup group) {
        return LabelsAndAnnotations.labels(group.getMetadata()).getOrDefault("fusebox.dev/profile", "");
    }

    private Optional<GroupState> published(FailureGroup group) {
        return hub.published(key(group), group.getMetadata().getUid());
    }

    private static int fingerprint(FailureGroup group, FailureGroupStatus status) {
        return Objects.hash(group.getMetadata().getGeneration(), Serialization.asJson(StatusComposer.summary(status)));
    }
}
