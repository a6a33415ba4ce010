package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Composes the status of a group with an invalid spec. The API server refuses such a spec, but one may have been stored
 * under an older CRD. The rest of the status is kept, and no new action is taken. Pure.
 */
public final class InvalidSpec {
    private InvalidSpec() {}

    /** Returns the condition Stalled of that status, if its reason is an invalid spec or an unknown value. */
    public static Optional<Condition> stalled(FailureGroupStatus status) {
        return status.conditions.stream()
                .filter(c -> ConditionReason.STALLED.equals(c.getType()))
                .filter(c -> ConditionReason.UNKNOWN_VALUE.equals(c.getReason())
                        || ConditionReason.INVALID_SPEC.equals(c.getReason()))
                .findFirst();
    }

    /** Returns a status with conditions that say what to change. */
    public static FailureGroupStatus status(
            String message, long generation, Optional<FailureGroupStatus> before, Instant now) {
        return status(ConditionReason.INVALID_SPEC, message, generation, before, now);
    }

    static FailureGroupStatus status(
            String reason, String message, long generation, Optional<FailureGroupStatus> before, Instant now) {
        FailureGroupStatus status = before.map(StatusComposer::summary).orElseGet(FailureGroupStatus::new);
        status.observedGeneration = generation;
        status.problems = List.of(new Problem(reason, true, ConditionReason.STALLED, message, "").status());
        status.protection = Objects.requireNonNullElseGet(status.protection, ProtectionComposer::unknown);
        status.conditions = ConditionComposer.ofInvalid(
                reason,
                message,
                generation,
                before.map(b -> b.conditions).orElse(List.of()),
                now.truncatedTo(ChronoUnit.SECONDS));
        return status;
    }
}
