package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.LabelRequirement.Operator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which pods of a workload belong into its group, and how many there will be.
 *
 * @param size 0 if it is unknown
 * @param obstacle why these pods cannot be a group, and what the user can do
 */
record Membership(Selector selector, int size, Obstacle kind, Optional<String> obstacle) {
    /** What the obstacle means for a command that a label wraps. */
    enum Obstacle {
        NONE,
        /** The command waits for the answer. */
        UNKNOWN_SIZE,
        /** No pod has peers, so none needs a rank. */
        NOT_TOGETHER,
        /** The pods may work together, but can have no created group. */
        UNFIT
    }

    static Membership impossible(Selector selector, Obstacle kind, String why) {
        return new Membership(selector, 0, kind, Optional.of(why));
    }

    static Membership ofUnknownKind() {
        return impossible(
                Selector.NONE,
                Obstacle.UNFIT,
                "Fusebox does not know which pods of this kind run together. Use a FailureGroupProfile with groupBy keys that the pods have, or write a FailureGroup.");
    }

    static Membership sized(Selector selector, long size) {
        if (size >= 2 && size <= GroupSpec.MAX_MEMBERS) {
            return new Membership(selector, (int) size, Obstacle.NONE, Optional.empty());
        }
        return new Membership(
                selector,
                Math.clamp(size, 0, Integer.MAX_VALUE),
                size < 2 ? Obstacle.NOT_TOGETHER : Obstacle.UNFIT,
                Optional.of("A group needs 2 to " + GroupSpec.MAX_MEMBERS
                        + " pods that run together, and this workload has " + size + "."));
    }

    static int replicas(JsonNode spec) {
        return spec.path("replicas").asInt(1);
    }

    static Membership ofGroupBy(Workload workload) {
        Selector byKey = Selector.of(workload.key().labels());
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
                        Obstacle.UNKNOWN_SIZE,
                        "Its size is unknown. Put the number of pods into their annotation " + WorkloadPod.SIZE
                                + ", or into spec.size of the profile " + workload.profileName() + "."));
    }
}
