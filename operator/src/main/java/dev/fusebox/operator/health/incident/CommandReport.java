package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.proto.ErrorLines;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.CommandFailure.Symptom;
import dev.fusebox.proto.v1.ErrorTraits;
import java.util.Optional;

/**
 * The failure of one pod's command, as reported by its supervisor. {@link CauseRule} compares the reports of all pods
 * to find out which failure caused the others.
 *
 * @param uid the pod's UID
 * @param name the pod's name
 * @param failure the report as it was received
 * @param symptom how the command failed, such as by a signal or for lack of a peer; never unspecified
 * @param beganNanos when the failure began, on the operator's monotonic clock
 * @param headline the line of the error that the supervisor has found to say most; may be empty
 * @param traits what the error's text shows: a fingerprint for comparisons, lack of memory, and a lost peer's address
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
        String headline = ErrorLines.headline(
                failure.getDecisiveLine(), failure.getError().getLinesList());
        long beganNanos = nowNanos - failure.getAgeMilliseconds() * 1_000_000L;
        return new CommandReport(
                pod.uid(), pod.name(), failure, symptom(failure), beganNanos, headline, failure.getTraits());
    }

    /** A symptom that only a later release knows counts as an exit, which claims least about the error. */
    private static Symptom symptom(CommandFailure failure) {
        Symptom stated = failure.getSymptom();
        return stated == Symptom.SYMPTOM_UNSPECIFIED || stated == Symptom.UNRECOGNIZED ? Symptom.EXITED : stated;
    }

    /** Returns whether a process has ended for a reason of its own, as opposed to having lost a peer. */
    boolean isFatal() {
        return symptom == Symptom.KILLED || symptom == Symptom.RAISED || symptom == Symptom.EXITED;
    }

    /** Returns the other end of the connection that closed, if the error names it. */
    Optional<String> peerAddress() {
        return Optional.of(traits.getPeerAddress()).filter(address -> !address.isEmpty());
    }

    /** Returns whether the command printed an exception but kept running, so that the exception may be harmless. */
    boolean isOnlyPrinted() {
        return symptom == Symptom.PRINTED;
    }

    /** Returns whether both have raised the same exception, apart from numbers such as process ranks and sizes. */
    boolean raisedSameAs(CommandReport other) {
        return symptom == Symptom.RAISED
                && other.symptom == Symptom.RAISED
                && traits.getFingerprint() == other.traits.getFingerprint();
    }

    /**
     * Describes the failure in a few words for the FailureGroup's status. PyTorch's library gloo begins its errors with
     * a source path in brackets, which is left out.
     */
    String describe() {
        int code = failure.getError().getExitCode();
        String what = switch (symptom) {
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
