package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.ErrorLines;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.CommandFailure.Symptom;
import dev.fusebox.proto.v1.ErrorTraits;
import java.util.List;
import java.util.Optional;

/**
 * What one {@code fusebox-run} has reported about its command.
 *
 * @param symptom never unspecified
 * @param beganNanos when the failure began, on the operator's monotonic clock
 * @param headline the line of the error that says most; may be empty
 */
record CommandReport(
        String uid,
        String name,
        CommandFailure failure,
        Symptom symptom,
        long beganNanos,
        String headline,
        ErrorTraits traits) {
    static CommandReport of(PodFact pod, CommandFailure failure, long nowNanos) {
        List<String> lines = failure.getError().getLinesList();
        String headline = ErrorLines.headline(lines);
        long beganNanos = nowNanos - failure.getAgeMilliseconds() * 1_000_000L;
        return new CommandReport(
                pod.uid(),
                pod.name(),
                failure,
                symptom(failure, headline),
                beganNanos,
                headline,
                failure.hasTraits() ? failure.getTraits() : ErrorLines.traits(lines));
    }

    private static Symptom symptom(CommandFailure failure, String headline) {
        if (isKnown(failure.getSymptom())) {
            return failure.getSymptom();
        }
        if (headline.contains(" by peer")) {
            return Symptom.LOST_PEER;
        }
        return failure.getError().getExitCode() == 0 ? Symptom.PRINTED : Symptom.EXITED;
    }

    private static boolean isKnown(Symptom symptom) {
        return symptom != Symptom.SYMPTOM_UNSPECIFIED && symptom != Symptom.UNRECOGNIZED;
    }

    /** Returns whether a process has ended, and not visibly because of a peer. */
    boolean isFatal() {
        return symptom == Symptom.KILLED || symptom == Symptom.RAISED || symptom == Symptom.EXITED;
    }

    /** Returns the other end of the connection that closed, if the error names it. */
    Optional<String> peerAddress() {
        return Optional.of(traits.getPeerAddress()).filter(address -> !address.isEmpty());
    }

    boolean isOnlyPrinted() {
        return symptom == Symptom.PRINTED;
    }

    /** Returns whether the supervisor accepts a charge. One of release 0.2.0 counts only its own burns. */
    boolean acceptsCharge() {
        return isKnown(failure.getSymptom()) || failure.getBurntFuse();
    }

    /** Returns whether both have raised the same exception, apart from numbers such as ranks and sizes. */
    boolean raisedSameAs(CommandReport other) {
        return symptom == Symptom.RAISED
                && other.symptom == Symptom.RAISED
                && traits.getFingerprint() == other.traits.getFingerprint();
    }

    /** Describes the failure for an incident's cause. It leaves out the source path in an error of gloo. */
    String describe() {
        int code = failure.getError().getExitCode();
        String what =
                switch (symptom) {
                    case KILLED -> "had a process killed by a signal";
                    case PRINTED -> "printed earlier";
                    case LOST_PEER -> "lost a peer";
                    default -> code == 0 ? "had a process fail" : "ended with exit code " + code;
                };
        String error = headline.replaceAll("\\[/[^\\]]*\\] ", "");
        error = error.length() <= 80 ? error : error.substring(0, 77) + "...";
        return what + (error.isEmpty() || symptom == Symptom.KILLED ? "" : ": " + error);
    }
}
