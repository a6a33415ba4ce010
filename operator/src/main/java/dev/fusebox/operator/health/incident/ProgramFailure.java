package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.FirstError;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An end of an epoch that the program itself has caused: by an exit, a signal, a failed check or a hang.
 *
 * @param podName the pod whose command caused it; empty if none is known
 * @param exitCode that command's own; 0 if it did not exit by itself
 * @param killed whether a signal has killed one of its processes
 * @param error equal for two failures with the same error
 */
public record ProgramFailure(String podName, int exitCode, boolean killed, String error, Optional<Long> step) {
    private static final Set<FailureKind> WITHOUT_EXIT =
            Set.of(FailureKind.HUNG, FailureKind.REQUESTED, FailureKind.UNHEALTHY);

    /** Ranks, times and sizes differ between two occurrences of one error. The number of a step shows progress. */
    private static final Pattern NUMBER =
            Pattern.compile("(?i)((?:step|iter|iteration|batch)\\W{0,3}\\d+)|0x\\p{XDigit}+|\\d+");

    static Optional<ProgramFailure> of(OpenIncident incident) {
        Explanation explained = incident.explanation;
        Optional<CommandReport> report = explained.finding().flatMap(Finding::error);
        // A new leader has only the stored error.
        Optional<CommandError> error =
                report.map(own -> own.failure().getError()).or(() -> incident.firstError.map(FirstError::getError));
        if (error.isEmpty() && !WITHOUT_EXIT.contains(explained.how())) {
            return Optional.empty();
        }
        Optional<FirstError> cause = incident.firstError.filter(
                first -> report.map(CommandReport::isFatal).orElse(true));
        String text = report.map(CommandReport::headline)
                .orElse(explained.how() == FailureKind.REQUESTED ? incident.burn.getDetail() : "");
        return Optional.of(new ProgramFailure(
                cause.map(FirstError::getPodName).orElse(""),
                cause.map(first -> first.getError().getExitCode()).orElse(0),
                explained.how() == FailureKind.KILLED,
                (error.isPresent() ? "" : explained.how().word())
                        + NUMBER.matcher(text).replaceAll("$1"),
                error.filter(CommandError::hasStep).map(CommandError::getStep).or(explained::lastStep)));
    }

    /** An unknown exit code matches any. */
    public boolean hasSameErrorAs(ProgramFailure other) {
        return error.equals(other.error) && (exitCode == other.exitCode || exitCode == 0 || other.exitCode == 0);
    }
}
