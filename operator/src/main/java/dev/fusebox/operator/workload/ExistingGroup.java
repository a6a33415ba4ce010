package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupSpec;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.kubernetes.requests.Read;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The fields of a FailureGroup that matter for groups by label. A change of its status changes none of them.
 *
 * @param profile the profile from which it was created
 * @param owner the workload for which it was created; {@link Owner#NONE} if it is hand-written
 * @param collectable whether it has an owner reference, so that the garbage collector may delete it
 */
public record ExistingGroup(
        String name,
        String uid,
        Selector selector,
        String profile,
        Owner owner,
        Map<String, String> annotations,
        boolean collectable,
        boolean paused) {
    static final String PROFILE = "fusebox.dev/profile";
    static final String OWNER = "fusebox.dev/owner";
    static final String GROUPED_BY = "fusebox.dev/grouped-by";

    /** Reads a group, whose spec may lack any field. */
    public static ExistingGroup of(FailureGroup group) {
        ObjectMeta metadata = group.getMetadata();
        Optional<FailureGroupSpec> spec = Optional.ofNullable(group.getSpec());
        Map<String, String> labels = Objects.requireNonNullElse(metadata.getLabels(), Map.of());
        Map<String, String> annotations = Objects.requireNonNullElse(metadata.getAnnotations(), Map.of());
        Selector selector = spec.map(s -> s.selector).map(Selector::of).orElse(Selector.NONE);
        String[] owner = annotations.getOrDefault(OWNER, "").split(" ", -1);
        boolean created = labels.containsKey(PROFILE) && owner.length == 4 && !selector.equals(Selector.NONE);
        return new ExistingGroup(
                metadata.getName(),
                metadata.getUid(),
                selector,
                labels.getOrDefault(PROFILE, ""),
                created ? new Owner(owner[0], owner[1], owner[2], owner[3]) : Owner.NONE,
                annotations,
                metadata.getOwnerReferences() != null
                        && !metadata.getOwnerReferences().isEmpty(),
                spec.map(s -> s.remediation)
                        .map(r -> r.pauseRequests)
                        .filter(all -> !all.isEmpty())
                        .isPresent());
    }

    /** Returns whether the operator created the group. It never changes another one. */
    public boolean isCreated() {
        return owner.present();
    }

    /** Returns whether the group decides about its pods' readiness. */
    public boolean hasReadiness() {
        return annotations.containsKey(GroupSpec.READINESS);
    }

    /** Returns the kind of workload for which the group was created. */
    public WorkloadKind kind() {
        return annotations.containsKey(GROUPED_BY) ? WorkloadKind.GROUP_BY : ownerKind();
    }

    /** Returns the kind of the group's owner, which under groupBy is the controller of one pod. */
    public WorkloadKind ownerKind() {
        return WorkloadKind.of(owner);
    }

    /** Returns the state of the group's run, from a read of its workload. */
    public WorkloadState stateIn(Read<JsonNode> read) {
        // The surge of a rolling update runs replicas beyond the count.
        boolean scaledDown = kind() == WorkloadKind.LEADER_WORKER_SET
                && read.found()
                        .filter(object -> isSurplusIn(object) && !WorkloadAdapter.has(object, "UpdateInProgress"))
                        .isPresent();
        return scaledDown ? WorkloadState.FINISHED : kind().state(read, owner.uid());
    }

    /** Returns whether this LeaderWorkerSet has been scaled down below the group's replica. */
    public boolean isSurplusIn(JsonNode leaderWorkerSet) {
        return WorkloadPod.number(selector.labels().getOrDefault(WorkloadKey.REPLICA_INDEX, ""))
                >= leaderWorkerSet.at("/spec/replicas").asInt(Integer.MAX_VALUE);
    }
}
