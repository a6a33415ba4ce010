package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.api.v1alpha1.PodSelector;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.LabelRequirement.Operator;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Which pods of a workload belong into its group, and how many there will be.
 *
 * @param size 0 if it is unknown
 * @param obstacle why these pods cannot be a group, and what the user can do
 */
record Membership(Selector selector, int size, Optional<String> obstacle) {
    /** Reads the membership from the workload's pods and its object, which only a known kind has. */
    static Membership of(Workload workload, JsonNode object) {
        JsonNode spec = object.path("spec");
        Selector byKey = Selector.of(workload.key().labels());
        return switch (workload.key().kind()) {
            case JOB -> ofJob(spec);
            case JOB_SET -> JobSetRoles.membership(byKey, spec);
            case PYTORCH_JOB ->
                sized(
                        byKey,
                        spec.path("pytorchReplicaSpecs")
                                .valueStream()
                                .mapToLong(Membership::replicas)
                                .sum());
            // The added label keeps out the pods of a Deployment or Job with the same labels.
            case STATEFUL_SET ->
                sized(
                        ownSelector(spec).and("statefulset.kubernetes.io/pod-name", Operator.EXISTS, List.of()),
                        replicas(spec));
            // During a rolling update, only the pods know the size of their replica.
            case LEADER_WORKER_SET -> sized(byKey, workload.first().replicaSize());
            case GROUP_BY -> ofGroupBy(workload, byKey);
            case OTHER ->
                impossible(
                        Selector.NONE,
                        "Fusebox does not know which pods of this kind run together. Use a"
                                + " FailureGroupProfile with groupBy keys that the pods have, or write a FailureGroup.");
        };
    }

    static Membership sized(Selector selector, long size) {
        return new Membership(
                selector,
                Math.clamp(size, 0, Integer.MAX_VALUE),
                size >= 2 && size <= GroupSpec.MAX_MEMBERS
                        ? Optional.empty()
                        : Optional.of("A group needs 2 to " + GroupSpec.MAX_MEMBERS
                                + " pods that run together, and this" + " workload has " + size
                                + ". Change its size, or remove Fusebox's labels from it."));
    }

    static int replicas(JsonNode spec) {
        return spec.path("replicas").asInt(1);
    }

    /** Returns the number of a Job's pods; empty if they do not all run at the same time. */
    static OptionalInt podsOfJob(JsonNode spec) {
        int parallelism = spec.path("parallelism").asInt(1);
        int completions = spec.path("completions").asInt(parallelism);
        return completions <= parallelism ? OptionalInt.of(completions) : OptionalInt.empty();
    }

    private static Membership ofJob(JsonNode spec) {
        OptionalInt pods = podsOfJob(spec);
        return pods.isPresent()
                ? sized(ownSelector(spec), pods.getAsInt())
                : impossible(
                        ownSelector(spec),
                        "Its pods do not all run together, because it has more completions than"
                                + " parallelism. Make both equal, or remove Fusebox's labels from it.");
    }

    private static Membership ofGroupBy(Workload workload, Selector byKey) {
        Selector selector = byKey.labels().containsKey(WorkloadPod.GROUP)
                ? byKey
                : byKey.and(WorkloadPod.GROUP, Operator.DOES_NOT_EXIST, List.of())
                        .and(WorkloadPod.INJECT, Operator.NOT_IN, List.of("false"));
        return Stream.concat(
                        workload.pods().stream().map(WorkloadPod::statedSize),
                        workload.profile().found().map(Profile::size).stream())
                .filter(size -> size > 0)
                .findFirst()
                .map(size -> sized(selector, size))
                .orElseGet(() -> impossible(
                        selector,
                        "Its size is unknown. Put the number of pods into their annotation " + WorkloadPod.SIZE
                                + ", or into spec.size of the profile " + workload.profileName() + "."));
    }

    private static Membership impossible(Selector selector, String why) {
        return new Membership(selector, 0, Optional.of(why));
    }

    private static Selector ownSelector(JsonNode spec) {
        return spec.hasNonNull("selector")
                ? Selector.of(Serialization.jsonMapper().convertValue(spec.path("selector"), PodSelector.class))
                : Selector.NONE;
    }
}
