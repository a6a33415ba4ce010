package dev.fusebox.operator.workload;

import static dev.fusebox.operator.workload.WorkloadAdapter.lists;
import static dev.fusebox.operator.workload.WorkloadAdapter.named;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.WorkloadState;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Job of Volcano. Its roles are its tasks. */
record VolcanoAdapter(JsonNode object) implements WorkloadAdapter {
    private static final int DEFAULT_MAX_RETRY = 3;
    private static final List<String> ENDING_ACTIONS = List.of("AbortJob", "TerminateJob", "CompleteJob");

    @Override
    public Membership membership(Workload workload) {
        Membership all = Role.membership(workload, members(), tasks().size());
        if (workload.pods().stream().allMatch(pod -> pod.wrapped().isEmpty())) {
            return all;
        }
        if (Stream.of("--wait-master-enabled", "--wait-master-enabled=true")
                .anyMatch(option -> lists(object.at("/spec/plugins/pytorch"), option))) {
            return Membership.impossible(
                    all.selector(),
                    Membership.Obstacle.UNFIT,
                    "Its workers wait for the master's program, which would wait for them. Remove --wait-master-enabled from the plugin pytorch.");
        }
        return object.at("/spec/minAvailable").asInt(all.size()) < all.size() && !needsRanks(workload)
                ? Membership.impossible(
                        all.selector(),
                        Membership.Obstacle.UNFIT,
                        "It may start with only some of its pods. Raise minAvailable to their number.")
                : all;
    }

    /**
     * Such commands cannot step aside, so a group is their only way to start. A new group takes one supervisor's word.
     * An existing one stays without it, because a new leader of the operator has no reports yet.
     */
    private static boolean needsRanks(Workload workload) {
        List<WorkloadPod> pods =
                workload.pods().stream().filter(WorkloadPod::mayNeedRank).toList();
        return pods.size() > 1
                && (!workload.groups().isEmpty() || !pods.stream().allMatch(WorkloadPod::awaitsReport));
    }

    private List<Role> members() {
        return Role.together(roles(), role -> true);
    }

    @Override
    public List<Role> roles() {
        return tasks().valueStream()
                .map(task -> new Role(
                        task.path("name").asText(),
                        task.path("replicas").asInt(),
                        task.at("/template/metadata/labels"),
                        task.at("/dependsOn/name").valueStream().collect(Collectors.toSet())))
                .toList();
    }

    @Override
    public WorkloadState state() {
        return switch (object.at("/status/state/phase").asText()) {
            case "Completing", "Completed" -> WorkloadState.FINISHED;
            case "Aborting", "Aborted" -> WorkloadState.SUSPENDED;
            case "Terminating", "Terminated", "Failed" -> WorkloadState.FAILED;
            default ->
                members().stream().map(Role::name).anyMatch(this::keepsFailedPod)
                        ? WorkloadState.SHRUNK
                        : WorkloadState.RUNNING;
        };
    }

    private boolean keepsFailedPod(String role) {
        return object.at("/status/taskStatusCount")
                                .path(role)
                                .at("/phase/Failed")
                                .asInt()
                        > 0
                && actionOn("PodFailed", role).isEmpty();
    }

    @Override
    public boolean endsAlone(String role) {
        return (members().size() > 1 && !actionOn("TaskCompleted", role).isEmpty())
                || object.at("/spec/minSuccess").asLong(Long.MAX_VALUE) < Role.size(members());
    }

    /** A policy applies only to a pod that has failed, and not to a container that is restarted. */
    @Override
    public boolean isFatal(String role, String container, int exitCode) {
        return policies(role)
                .filter(policy -> !restartsContainers(role))
                .filter(policy ->
                        isFor("PodFailed", policy) || policy.path("exitCode").asInt() == exitCode)
                .findFirst()
                .filter(policy -> policy.has("exitCode")
                        && !policy.path("action").asText().startsWith("Restart"))
                .isPresent();
    }

    /** The job fails with the restart that reaches maxRetry. */
    @Override
    public boolean recreatesAllPods(String role) {
        return !restartsContainers(role)
                && actionOn("PodFailed", role).equals("RestartJob")
                && spentRetries() + 1 < object.at("/spec/maxRetry").asInt(DEFAULT_MAX_RETRY);
    }

    @Override
    public boolean allowsRetry(String role, String container) {
        return restartsContainers(role)
                || (actionOn("PodFailed", role).startsWith("Restart")
                        && object.at("/spec/maxRetry").asInt(DEFAULT_MAX_RETRY) > 1);
    }

    /** An evicted pod has the phase Failed before it is gone. Without a policy, Volcano creates it again. */
    @Override
    public Stream<ReplacementLimit> replacementLimits(String role, String container) {
        Stream<String> afterFailure = ReplacementLimit.EXIT_CODES.stream()
                .flatMap(code -> policies(role)
                        .filter(policy -> isFor("PodFailed", policy)
                                || policy.path("exitCode").asInt() == code)
                        .limit(1))
                .map(policy -> policy.path("action").asText());
        int retries = Math.max(0, object.at("/spec/maxRetry").asInt(DEFAULT_MAX_RETRY) - 1);
        return Stream.concat(Stream.of(actionOn("PodEvicted", role)), afterFailure)
                .filter(action -> action.startsWith("Restart") || ENDING_ACTIONS.contains(action))
                .map(action -> ENDING_ACTIONS.contains(action)
                        ? new ReplacementLimit(0, "An evicted pod leads to " + action + ". Remove that policy.")
                        : new ReplacementLimit(retries, "Each " + action + " counts against maxRetry. Raise it."));
    }

    /** Without a policy that restarts something, a failed pod stays, and the group cannot form again. */
    @Override
    public OptionalLong failuresSurvived(String role, String container) {
        if (restartsContainers(role)) {
            return OptionalLong.empty();
        }
        int retries = Math.max(0, object.at("/spec/maxRetry").asInt(DEFAULT_MAX_RETRY) - 1);
        return OptionalLong.of(
                allowsRetry(role, container) && !isFatal(role, container, ReplacementLimit.KILLED) ? retries : 0);
    }

    @Override
    public int spentRetries() {
        return object.at("/status/retryCount").asInt();
    }

    @Override
    public boolean hasSpareRestart(String role) {
        return recreatesAllPods(role)
                && spentRetries() + 2 < object.at("/spec/maxRetry").asInt(DEFAULT_MAX_RETRY);
    }

    @Override
    public JsonNode roleSpec(String role) {
        return named(tasks(), role);
    }

    private boolean restartsContainers(String role) {
        return !named(tasks(), role).at("/template/spec/restartPolicy").asText().equals("Never");
    }

    private String actionOn(String event, String role) {
        return policies(role)
                .filter(policy -> isFor(event, policy))
                .map(policy -> policy.path("action").asText())
                .findFirst()
                .orElse("");
    }

    private static boolean isFor(String event, JsonNode policy) {
        return Stream.of(event, "*")
                .anyMatch(name -> policy.path("event").asText().equals(name) || lists(policy.path("events"), name));
    }

    /** Those of the task come before those of the job. */
    private Stream<JsonNode> policies(String role) {
        return Stream.concat(
                named(tasks(), role).path("policies").valueStream(),
                object.at("/spec/policies").valueStream());
    }

    private JsonNode tasks() {
        return object.at("/spec/tasks");
    }
}
