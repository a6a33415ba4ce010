package dev.fusebox.operator.health.aside;

import dev.fusebox.operator.health.incident.ProgramFailure;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.WrappedCommand;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Why the commands exit after a failure instead of starting again, so that their controller acts. {@link #after} is pure.
 *
 * @param why one sentence
 */
record HandOver(Kind kind, String why, Optional<ProgramFailure> failure) {
    private static final int DEFAULT_FAILURE_LIMIT = 5;

    /** The exit codes of a failure of fusebox-run itself, of an exception, and of an abort by NCCL's watchdog. */
    private static final List<Integer> NEUTRAL_CODES = List.of(125, 1, 134);

    enum Kind {
        FATAL_CODE,
        NO_PROGRESS,
        NEEDS_NEW_PODS,
        NO_EPOCH
    }

    /**
     * Returns the first reason that this failure gives.
     *
     * @param userLimit the number of failures that the user allows; 0 for the default
     */
    static Optional<HandOver> after(
            ProgramFailure failure, FailureStreak streak, int userLimit, List<PodFact> selected) {
        BiFunction<Kind, String, Optional<HandOver>> because =
                (kind, why) -> Optional.of(new HandOver(kind, why, Optional.of(failure)));
        Optional<PodFact> cause = selected.stream()
                .filter(pod -> pod.name().equals(failure.podName()))
                .findFirst();
        if (cause.filter(pod -> pod.command().rules().fatalCodes().contains(failure.exitCode()))
                .isPresent()) {
            return because.apply(
                    Kind.FATAL_CODE,
                    "The workload allows no retry after exit code " + failure.exitCode() + " of " + failure.podName()
                            + ".");
        }
        int limit = userLimit > 0 ? userLimit : DEFAULT_FAILURE_LIMIT;
        if (streak.length() >= limit) {
            return because.apply(
                    Kind.NO_PROGRESS,
                    limit == 1
                            ? "The program has failed, and its options allow no restart."
                            : "The program has failed " + limit + " times in a row without getting further.");
        }
        if (!selected.stream()
                .filter(pod -> pod.command().supervised())
                .allMatch(pod -> pod.command().rules().recreatesAllPods())) {
            return Optional.empty();
        }
        if (cause.filter(pod -> streak.firstRestartFailed(pod.uid(), failure)).isPresent()) {
            return because.apply(
                    Kind.NEEDS_NEW_PODS,
                    "The first restart of " + failure.podName()
                            + " has failed sooner and with another error, so its command may need a new container.");
        }
        return selected.stream()
                .filter(pod -> !pod.command().supervised())
                .findFirst()
                .flatMap(pod -> because.apply(
                        Kind.NEEDS_NEW_PODS,
                        "The command of " + pod.name()
                                + " is not wrapped, so it would not start again with the others."));
    }

    boolean isCausedBy(PodFact pod) {
        return failure.filter(known -> known.podName().equals(pod.name()) && known.exitCode() > 0)
                .isPresent();
    }

    /** An independent shard goes on by itself, because an exit would spend its own retries. */
    RunAdvice.Action action(PodFact pod) {
        boolean goesOn = pod.command().rules().failsAlone()
                && !isCausedBy(pod)
                && pod.command().wrapped().filter(WrappedCommand::needsRanks).isEmpty();
        return goesOn ? RunAdvice.Action.STEP_ASIDE : RunAdvice.Action.EXIT;
    }

    /** Only the cause exits with its command's code. A victim's could end a job that its controller would retry. */
    int exitCode(PodFact pod) {
        return isCausedBy(pod) ? Math.min(failure.orElseThrow().exitCode(), 255) : neutralCode(pod);
    }

    /** Returns a code that the workload does not declare fatal, if there is one. */
    static int neutralCode(PodFact pod) {
        return NEUTRAL_CODES.stream()
                .filter(code -> !pod.command().rules().fatalCodes().contains(code))
                .findFirst()
                .orElse(NEUTRAL_CODES.getFirst());
    }
}
