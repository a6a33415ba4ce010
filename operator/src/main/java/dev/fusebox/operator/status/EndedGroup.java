package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.PaceStatus;
import dev.fusebox.api.v1alpha1.TimeLostStatus;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * A group that is kept for its incidents after its workload has gone. The hub treats it as deleted, so it has no
 * members, repairs or metrics. Its last status keeps the past, and drops all that describes the present. Pure.
 */
public final class EndedGroup {
    /** The key that marks such a group, in its selector, labels and annotations. No pod has this label. */
    public static final String KEY = "fusebox.dev/ended";

    private EndedGroup() {}

    /** Returns whether the group has ended. Only its selector counts, because that cannot be changed back. */
    public static boolean is(FailureGroup group) {
        return Optional.ofNullable(group.getSpec())
                .map(spec -> spec.selector)
                .map(selector -> selector.matchLabels)
                .filter(labels -> labels.containsKey(KEY))
                .isPresent();
    }

    /** Returns whether {@link #status} has composed this status. */
    public static boolean isLast(FailureGroupStatus status) {
        return status.conditions.stream().anyMatch(condition -> ConditionReason.ENDED.equals(condition.getReason()));
    }

    /** Returns the last status, from the newest one of the running group. */
    public static FailureGroupStatus status(FailureGroupStatus newest, long generation, Instant now) {
        FailureGroupStatus status = new FailureGroupStatus();
        status.observedGeneration = generation;
        status.type = newest.type;
        status.epoch = newest.epoch;
        status.step = newest.step;
        status.incidents = newest.incidents;
        status.lastAction = newest.lastAction;
        status.unknownFields = StatusComposer.summary(newest).unknownFields;
        status.timeLost = Optional.ofNullable(newest.timeLost)
                .map(EndedGroup::withoutOngoing)
                .orElse(null);
        status.runTime = RunTimeComposer.runTime(status, newest, now).orElse(null);
        status.pace = Optional.ofNullable(newest.pace)
                .map(EndedGroup::withoutSlowdown)
                .orElse(null);
        status.conditions = List.of(new ConditionBuilder()
                .withType(ConditionReason.READY)
                .withStatus("False")
                .withReason(ConditionReason.ENDED)
                .withMessage("Its workload has gone. The group is kept for its incidents, and selects no pod.")
                .withObservedGeneration(generation)
                .withLastTransitionTime(now.truncatedTo(ChronoUnit.SECONDS).toString())
                .build());
        return status;
    }

    private static PaceStatus withoutSlowdown(PaceStatus pace) {
        PaceStatus sums = new PaceStatus();
        sums.unit = pace.unit;
        sums.members = pace.members;
        sums.usualMicroseconds = pace.usualMicroseconds;
        sums.lostSeconds = pace.lostSeconds;
        return sums;
    }

    private static TimeLostStatus withoutOngoing(TimeLostStatus lost) {
        TimeLostStatus sums = new TimeLostStatus();
        sums.interruptions = lost.interruptions;
        sums.measuredInterruptions = lost.measuredInterruptions;
        sums.seconds = lost.seconds;
        sums.memberSeconds = lost.memberSeconds;
        sums.lastSeconds = lost.lastSeconds;
        sums.hangs = lost.hangs;
        sums.unknownFields = lost.unknownFields;
        return sums;
    }
}
