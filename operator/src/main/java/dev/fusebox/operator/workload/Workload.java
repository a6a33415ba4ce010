package dev.fusebox.operator.workload;

import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.kubernetes.requests.Read;
import java.util.List;
import java.util.Optional;

/**
 * The pods of one workload, and what they ask for.
 *
 * @param first the pod whose profile and size count
 * @param pods those that do not terminate
 * @param groups the groups that select any of them
 * @param profile the profile of that name, or why it is unknown
 */
public record Workload(
        WorkloadKey key,
        WorkloadPod first,
        List<WorkloadPod> pods,
        List<ExistingGroup> groups,
        String profileName,
        Read<Profile> profile) {

    /** Returns the Service on which the decision about readiness depends. */
    public Optional<String> governingService() {
        return Optional.of(first.service()).filter(name -> !name.isEmpty() && wantsReadiness());
    }

    boolean wantsReadiness() {
        return profile.found()
                .map(Profile::readiness)
                .orElseGet(() -> groups.stream().anyMatch(ExistingGroup::hasReadiness));
    }

    /** Returns whether only the namespace's label asks for readiness, and nothing shows that the pods need each other. */
    boolean onlyInheritsReadiness() {
        return profile.found().filter(Profile::hasReadinessOfServing).isPresent()
                && !first.labels().containsKey(WorkloadPod.GROUP)
                && key.kind() != WorkloadKind.LEADER_WORKER_SET
                && pods.stream().noneMatch(WorkloadPod::supervised);
    }

    /** Returns whether it is a replica without {@code fusebox-run}, whose pods are all recreated when one is lost. */
    boolean isRecreatedWithoutWrapper(WorkloadAdapter adapter) {
        return key.kind() == WorkloadKind.LEADER_WORKER_SET
                && adapter.recreatesAllPods(roleOf(first))
                && pods.stream().noneMatch(WorkloadPod::supervised);
    }

    String roleOf(WorkloadPod pod) {
        return pod.labels().getOrDefault(key.kind().roleLabel(), "");
    }

    boolean asksForGroup() {
        return pods.stream().anyMatch(WorkloadPod::asksForGroup);
    }

    /** Returns the workload's object as its pods name it. If they do not know its UID, it gets {@code currentUid}. */
    Owner owner(String currentUid) {
        return switch (key.kind()) {
            case JOB_SET, LEADER_WORKER_SET ->
                key.kind().reference(key.name(), key.labels().getOrDefault(WorkloadKey.JOB_SET_UID, currentUid));
            default -> first.controller();
        };
    }
}
