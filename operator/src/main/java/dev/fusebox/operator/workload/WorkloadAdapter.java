package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.fusebox.operator.facts.WorkloadState;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What the object of one kind of workload says about its pods, after Kueue's {@code GenericJob}. The defaults promise
 * nothing. A role is the name of a pod template, and empty for a kind with one. Ranks need no object, because each
 * controller writes them into its pods' labels and names: see {@link dev.fusebox.operator.facts.RankOrder}.
 */
interface WorkloadAdapter {
    /** Returns the pods that run together. */
    Membership membership(Workload workload);

    /** Returns the pod templates of a job; none for other kinds. */
    default List<Role> roles() {
        return List.of();
    }

    default WorkloadState state() {
        return WorkloadState.UNKNOWN;
    }

    /** Returns whether the controller acts on the success of such a pod while other members still run. */
    default boolean endsAlone(String role) {
        return false;
    }

    /** Returns whether the other pods may finish after such a pod has failed for good. */
    default boolean failsAlone(String role) {
        return false;
    }

    /** Returns whether the workload wants no retry after this exit code, which is not 0. */
    default boolean isFatal(String role, String container, int exitCode) {
        return false;
    }

    /** Returns whether the next failure of such a pod gives all members new pods. */
    default boolean recreatesAllPods(String role) {
        return false;
    }

    /** Returns whether the workload runs such a pod's program again after it has failed. */
    default boolean allowsRetry(String role, String container) {
        return true;
    }

    /** Returns the limits against which the eviction or forced deletion of such a pod can count. */
    default Stream<ReplacementLimit> replacementLimits(String role, String container) {
        return Stream.empty();
    }

    /** Returns how many failed pods or killed containers a new run survives in the worst case; empty if any number. */
    default OptionalLong failuresSurvived(String role, String container) {
        return OptionalLong.empty();
    }

    /** Returns how long the controller waits at least before it replaces a pod with these predecessors. */
    default long delaySeconds(String role, String container, IndexFailures earlier) {
        return 0;
    }

    /** Returns whether each lost pod lengthens that delay for all pods. */
    default boolean sharesDelay(String role) {
        return false;
    }

    /** Returns how much of the workload's limits this run is known to have used. */
    default int spentRetries() {
        return 0;
    }

    /** Returns whether the controller would recreate all pods, and could do so once more afterwards. */
    default boolean hasSpareRestart(String role) {
        return recreatesAllPods(role);
    }

    /** Returns the part of the object that has the role's pod template; a missing node if it is not known. */
    default JsonNode roleSpec(String role) {
        return MissingNode.getInstance();
    }

    /** Returns whether other members cannot start until such a pod is ready. */
    default boolean holdsUpPeers(String role, Workload workload) {
        return false;
    }

    /** Returns whether the ranks do not restart together, so that no command is supervised. */
    default boolean isWatchedOnly() {
        return false;
    }

    /** Returns whether one of these conditions is true. */
    static boolean has(JsonNode object, String... conditions) {
        return object.at("/status/conditions")
                .valueStream()
                .anyMatch(each -> each.path("status").asText().equals("True")
                        && List.of(conditions).contains(each.path("type").asText()));
    }

    /** Returns whether the array contains this text or number. */
    static boolean lists(JsonNode array, Object value) {
        return array.valueStream().anyMatch(each -> each.asText().equals(value.toString()));
    }

    /** Returns the array's item of that name, or a missing node. */
    static JsonNode named(JsonNode array, String name) {
        return array.valueStream()
                .filter(each -> each.path("name").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
