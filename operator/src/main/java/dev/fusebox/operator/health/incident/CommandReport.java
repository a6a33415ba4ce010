package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.CommandFailure.Symptom;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What one {@code fusebox-run} has reported about its command.
 *
 * @param symptom never unspecified
 * @param beganNanos when the failure began, on the operator's monotonic clock
 * @param headline the line of the error that says most; may be empty
 * @param peerAddress the other end of the connection that closed, if the error names it
 */
record CommandReport(
        String uid,
        String name,
        CommandFailure failure,
        Symptom symptom,
        long beganNanos,
        String headline,
        Optional<String> peerAddress) {
    private static final Pattern EXCEPTION = Pattern.compile("^(?:\\[\\w+\\]: ?)*[\\w.]*(?:Error|Exception)\\b");

    /** As gloo and NCCL write it. */
    private static final Pattern PEER =
            Pattern.compile("(?:peer|Read error|recv from|send to|[Cc]onnect to) \\[?([0-9a-f.:]+)[\\]<]");

    /** As CUDA, Python, C++, XLA and the kernel say it. */
    private static final Pattern NO_MEMORY = Pattern.compile(
            "(?i)out.?of.?memory|OOMKilled|\\b(_Array)?MemoryError|bad_alloc|RESOURCE_EXHAUSTED|STATUS_ALLOC_FAILED|can(no|')t allocate memory");

    static CommandReport of(PodFact pod, CommandFailure failure, long nowNanos) {
        List<String> lines = failure.getError().getLinesList();
        String headline = lines.reversed().stream()
                .filter(line -> EXCEPTION.matcher(line).find())
                .findFirst()
                .orElse(lines.isEmpty() ? "" : lines.getLast());
        Optional<String> peer = lines.stream()
                .flatMap(line -> PEER.matcher(line).results())
                .map(match -> match.group(1))
                .findFirst();
        long beganNanos = nowNanos - failure.getAgeMilliseconds() * 1_000_000L;
        return new CommandReport(
                pod.uid(), pod.name(), failure, symptom(failure, headline), beganNanos, headline, peer);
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

    boolean ranOutOfMemory() {
        return failure.getError().getLinesList().stream().anyMatch(NO_MEMORY.asPredicate());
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
                && headline.replaceAll("\\d+", "").equals(other.headline.replaceAll("\\d+", ""));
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
