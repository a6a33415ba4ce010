package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.UnknownValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Composes the status of a group with values that this release does not know. The rest of the status is kept. Pure. */
public final class UnknownValues {
    private static final int MAX_NAMED = 3;
    private static final int MAX_VALUE_LENGTH = 80;

    private UnknownValues() {}

    /** Returns a status with conditions that name the fields and their values. */
    public static FailureGroupStatus status(
            List<UnknownValue> unknown, long generation, Optional<FailureGroupStatus> before, Instant now) {
        return InvalidSpec.status(ConditionReason.UNKNOWN_VALUE, message(unknown), generation, before, now);
    }

    private static String message(List<UnknownValue> unknown) {
        String named = unknown.stream()
                .limit(MAX_NAMED)
                .map(value -> value.field() + " is " + shortened(value.json()))
                .collect(Collectors.joining(", "));
        String more = unknown.size() > MAX_NAMED ? ", and " + (unknown.size() - MAX_NAMED) + " more" : "";
        return "This version of the operator does not know a value of the group: " + named + more
                + ". It makes no repairs in this group. Correct the value, or upgrade the operator.";
    }

    private static String shortened(String json) {
        return json.codePointCount(0, json.length()) <= MAX_VALUE_LENGTH
                ? json
                : json.substring(0, json.offsetByCodePoints(0, MAX_VALUE_LENGTH)) + "...";
    }
}
