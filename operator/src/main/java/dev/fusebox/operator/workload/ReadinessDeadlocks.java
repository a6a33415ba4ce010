package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/** Finds the cases in which pods would wait for ever if only an intact group made them ready. */
final class ReadinessDeadlocks {
    private ReadinessDeadlocks() {}

    /**
     * Returns the deadlock, and what the user can do.
     *
     * @param object the workload's object
     * @param service its governing Service
     */
    static Optional<String> find(
            WorkloadKind kind, JsonNode object, Optional<JsonNode> service, List<WorkloadPod> members) {
        return ofController(kind, object.path("spec"))
                .or(() -> service.flatMap(ReadinessDeadlocks::ofService))
                .or(() -> ofRollout(members))
                .or(() -> ofBrokenRevision(object.at("/status/updateRevision").asText(), members));
    }

    private static Optional<String> ofController(WorkloadKind kind, JsonNode spec) {
        if (kind == WorkloadKind.LEADER_WORKER_SET
                && spec.path("startupPolicy").asText().equals("LeaderReady")) {
            return Optional.of("With startupPolicy LeaderReady, workers are created only when the leader is ready."
                    + " Use LeaderCreated.");
        }
        if (kind == WorkloadKind.STATEFUL_SET
                && !spec.path("podManagementPolicy").asText().equals("Parallel")) {
            return Optional.of("With podManagementPolicy OrderedReady, a pod is created only when the one before it is"
                    + " ready. Use Parallel.");
        }
        if (kind.isKubeflow() || kind == WorkloadKind.VOLCANO_JOB) {
            return Optional.of(
                    "The pods of a PyTorchJob and of similar jobs meet through Services that hide unready pods."
                            + " Use a profile without readiness, such as training.");
        }
        return Optional.empty();
    }

    private static Optional<String> ofService(JsonNode service) {
        return service.at("/spec/publishNotReadyAddresses").asBoolean()
                ? Optional.empty()
                : Optional.of(
                        "The governing Service " + service.at("/metadata/name").asText() + " hides unready pods,"
                                + " so they could not find each other. Set its publishNotReadyAddresses to true, and send"
                                + " requests through a second Service.");
    }

    /** A StatefulSet with a corrected template waits for its first new pod, while the group waits for the broken ones. */
    private static Optional<String> ofBrokenRevision(String revision, List<WorkloadPod> members) {
        return members.stream()
                .filter(pod -> pod.down() && !revision.isEmpty())
                .filter(pod -> !revision.equals(pod.labels().get("controller-revision-hash")))
                .findFirst()
                .map(pod ->
                        "The pod " + pod.name() + " of an earlier revision does not run, so the rolling update would"
                                + " wait for ever. Let the update replace it.");
    }

    /** A rolling update that adds the agent waits for each new pod, while the group waits for the old ones. */
    private static Optional<String> ofRollout(List<WorkloadPod> members) {
        return members.stream().allMatch(WorkloadPod::injected)
                ? Optional.empty()
                : Optional.of("Some pods have no agent, so the group cannot become intact. Label every pod template,"
                        + " and let the old pods be replaced.");
    }
}
