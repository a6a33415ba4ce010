package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.ErrorLines;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.ErrorTraits;
import dev.fusebox.proto.v1.FirstError;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A failure that a job's own program has caused: it exited, was killed by a signal, hung, failed the health check that
 * Fusebox runs against it, or asked for a restart. The rules for recovery count such failures, and end a job that keeps
 * having them. They tell them from interruptions, such as a drain or a lost node, which say nothing about the program.
 *
 * @param podName the pod whose command caused the failure; empty if none is known
 * @param exitCode the exit code of that command; 0 if it did not exit by itself
 * @param killed whether a signal has killed one of the command's processes
 * @param requested whether the program has asked for the restart
 * @param traits what the error's text shows, such as lack of memory, and a fingerprint to recognise a repetition
 */
public record ProgramFailure(String podName, int exitCode, boolean killed, boolean requested, ErrorTraits traits) {
    /** The ways in which a program can fail although no command reports an error. */
    private static final Set<FailureKind> WITHOUT_EXIT =
            Set.of(FailureKind.HUNG, FailureKind.REQUESTED, FailureKind.UNHEALTHY);

    /**
     * Returns the program's failure that an incident shows; empty if something else has interrupted the job.
     *
     * <p>When Fusebox has restarted the job because it showed no sign of life for some time, that is no failure: the
     * pause may have been healthy, such as a silent checkpoint, and Fusebox doubles the time allowed, so that a healthy
     * pause fits in the end. Once the time allowed has reached its maximum, the pause counts as a hang.
     */
    static Optional<ProgramFailure> of(OpenIncident incident) {
        FailureKind how = incident.explanation.how();
        // This is the time allowed without a sign of life, if exceeding it has ended the epoch; otherwise 0.
        int limit = incident.burn.getLifelessLimitSeconds();
        if (incident.countedError.isEmpty()
                && (!WITHOUT_EXIT.contains(how) || (limit > 0 && limit < LearntLimits.MAX_SECONDS))) {
            return Optional.empty();
        }
        Optional<CommandReport> report = incident.explanation.finding().flatMap(Finding::error);
        // When the command only lost a peer, or printed an error and ran on, its pod and exit code are not the cause.
        Optional<FirstError> cause = incident.firstError.filter(
                first -> report.map(CommandReport::isFatal).orElse(true));
        // The traits normally come with the command's report, and otherwise from these lines. A new leader of the
        // operator has no report, only the error's stored lines. When there is no error at all, as in a hang, the name
        // of the failure's kind serves as its text, so that a repetition has the same fingerprint.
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
