package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.ErrorLines;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.ErrorTraits;
import dev.fusebox.proto.v1.FirstError;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An end of an epoch that the program itself has caused: by an exit, a signal, a failed check or a hang.
 *
 * @param podName the pod whose command caused it; empty if none is known
 * @param exitCode that command's own; 0 if it did not exit by itself
 * @param killed whether a signal has killed one of its processes
 * @param requested whether the program has asked for the restart
 */
public record ProgramFailure(String podName, int exitCode, boolean killed, boolean requested, ErrorTraits traits) {
    private static final Set<FailureKind> WITHOUT_EXIT =
            Set.of(FailureKind.HUNG, FailureKind.REQUESTED, FailureKind.UNHEALTHY);

    /** A lifeless limit doubles at each burn, so that a silent pause passes in the end. Such a burn is no failure. */
    static Optional<ProgramFailure> of(OpenIncident incident) {
        FailureKind how = incident.explanation.how();
        int limit = incident.burn.getLifelessLimitSeconds();
        if (incident.countedError.isEmpty()
                && (!WITHOUT_EXIT.contains(how) || (limit > 0 && limit < LearntLimits.MAX_SECONDS))) {
            return Optional.empty();
        }
        Optional<CommandReport> report = incident.explanation.finding().flatMap(Finding::error);
        Optional<FirstError> cause = incident.firstError.filter(
                first -> report.map(CommandReport::isFatal).orElse(true));
        // A new leader has only the stored lines.
        List<String> lines = incident.countedError
                .<List<String>>map(first -> first.getError().getLinesList())
                .orElse(List.of(how.word() + (how == FailureKind.REQUESTED ? incident.burn.getDetail() : "")));
        return Optional.of(new ProgramFailure(
                cause.map(FirstError::getPodName).orElse(""),
                cause.map(first -> first.getError().getExitCode()).orElse(0),
                how == FailureKind.KILLED,
                incident.burn.getTrigger() == Cause.Trigger.REQUESTED,
                report.map(CommandReport::traits).orElseGet(() -> ErrorLines.traits(lines))));
    }
}
