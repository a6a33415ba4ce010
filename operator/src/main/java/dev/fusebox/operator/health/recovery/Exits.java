package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RunRules;
import dev.fusebox.operator.roster.WrappedCommand;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A hand-over that is under way: tells each waiting command whether and how to end, until all have followed.
 *
 * @param causeCodes the exit code of the command that caused the failure, by its pod's UID; empty if there is none
 * @param only the UID of the only pod that exits, if the others would each spend a retry for nothing
 * @param unstarted by UID, the restart counts of the pods whose supervisors are to exit before their first command
 * @param stored whether the status has the hand-over, so that a new leader would know of it
 */
public record Exits(
        HandOver handOver,
        long decidedNanos,
        Map<String, Integer> causeCodes,
        Optional<String> only,
        Map<String, Integer> unstarted,
        boolean stored) {

    /** A controller judges the first failure that it sees, so the others exit this long after a fatal exit code. */
    private static final long LEAD_SECONDS = 30;

    /** A command waits this long for the status to store that it may run on. After that time it exits instead. */
    private static final long STORE_SECONDS = 30;

    /** The exit codes of a failure of fusebox-run itself, of an exception, and of an abort by NCCL's watchdog. */
    private static final List<Integer> NEUTRAL_CODES = List.of(125, 1, 134);

    /** Begins the hand-over of a job that has waited too long. */
    static Exits afterWait(HandOver handOver, Observation seen) {
        Map<String, Integer> unstarted = seen.livePods().stream()
                .filter(pod -> !seen.commands().hasRun(pod))
                .collect(Collectors.toMap(PodFact::uid, pod -> pod.containers().restarts()));
        return new Exits(handOver, seen.nowNanos(), Map.of(), Optional.empty(), unstarted, false);
    }

    /**
     * Begins the hand-over for a failure. The failure stays current until the next epoch, so the result is empty if the
     * commands have already followed an earlier hand-over for it, which may have been another leader's.
     */
    static Optional<Exits> afterFailure(HandOver handOver, JobFailure failure, Observation seen) {
        boolean mayBeAlone = handOver.manner() == HandOver.Manner.CAUSE_MAY_EXIT_ALONE && failure.userLimit() == 0;
        Optional<PodFact> culprit = failure.culprit().map(JobFailure.Culprit::pod);
        boolean onlyCauseCounts = mayBeAlone
                && seen.failure().exitCode() > 0
                && failure.attempts().tries().handOvers() > 0;
        if ((onlyCauseCounts ? culprit.stream() : failure.pods().stream()).noneMatch(seen.commands()::hasRun)) {
            return Optional.empty();
        }
        Map<String, Integer> codes = failure.culprit().stream()
                .filter(its -> its.exitCode() > 0)
                .collect(Collectors.toMap(its -> its.pod().uid(), JobFailure.Culprit::exitCode));
        Optional<String> only = culprit.filter(
                        pod -> mayBeAlone && failure.attempt().suspect().isPresent() && isReplacedAlone(pod))
                .map(PodFact::uid);
        return Optional.of(new Exits(handOver, seen.nowNanos(), codes, only, Map.of(), false));
    }

    /** Returns the hand-over without the commands that have followed; empty once all have, or an epoch is intact. */
    Optional<Exits> follow(Observation seen) {
        Map<String, Integer> left = seen.livePods().stream()
                .filter(pod -> seen.commands().waits(pod)
                        && pod.containers().restarts() == unstarted.getOrDefault(pod.uid(), -1))
                .collect(Collectors.toMap(PodFact::uid, pod -> pod.containers().restarts()));
        return Optional.of(new Exits(handOver, decidedNanos, causeCodes, only, left, stored))
                .filter(exits ->
                        !seen.isIntact() && seen.livePods().stream().anyMatch(pod -> exits.concerns(pod, seen)));
    }

    Exits asStored() {
        return new Exits(handOver, decidedNanos, causeCodes, only, unstarted, true);
    }

    HealthEvent event() {
        if (only.isPresent()) {
            return new HealthEvent.SteppedAside(
                    handOver.why() + " The failed command exits, and its controller decides what follows.");
        }
        return new HealthEvent.SteppedAside(handOver.why()
                + (handOver.manner() == HandOver.Manner.ALL_RUN_ON
                        ? " The commands go on as without the labels, and are only watched."
                        : " The commands exit with a failure, and their controller decides what follows."));
    }

    /**
     * Returns the order for the pod's command, if one is due. Only the cause exits with its command's own code, because
     * a victim's code could end a job that its controller would retry. A command runs on only by a stored decision,
     * because a new leader might otherwise give its rank to another pod.
     */
    Optional<RunAdvice> order(PodFact pod, Observation seen) {
        boolean isCause = causeCodes.containsKey(pod.uid());
        boolean runsOn = handOver.manner() == HandOver.Manner.ALL_RUN_ON || (!isCause && isIndependentShard(pod));
        long seconds = TimeUnit.NANOSECONDS.toSeconds(seen.nowNanos() - decidedNanos);
        boolean waitsForStatus = runsOn && !stored && seconds < STORE_SECONDS;
        boolean waitsForCause =
                handOver.manner() == HandOver.Manner.CAUSE_EXITS_FIRST && !isCause && seconds < LEAD_SECONDS;
        if (!concerns(pod, seen) || waitsForStatus || waitsForCause) {
            return Optional.empty();
        }
        return Optional.of(RunAdvice.newBuilder()
                .setAction(runsOn && stored ? RunAdvice.Action.STEP_ASIDE : RunAdvice.Action.EXIT)
                .setExitCode(causeCodes.getOrDefault(pod.uid(), neutralCode(pod)))
                .setExitEpoch(seen.commands().hasRun(pod) ? seen.epoch().number() : 0)
                .setReason(handOver.why())
                .build());
    }

    private boolean concerns(PodFact pod, Observation seen) {
        return unstarted.containsKey(pod.uid())
                || (seen.commands().hasRun(pod) && only.stream().allMatch(pod.uid()::equals));
    }

    /** When a container has restarted before, its controller restarts containers instead of replacing the pod. */
    private static boolean isReplacedAlone(PodFact pod) {
        RunRules rules = pod.command().rules();
        return rules.size() > 0
                && !rules.recreatesAllPods()
                && !rules.failsAlone()
                && pod.containers().restarts() == 0;
    }

    /** When a Job counts retries for each index, a victim runs on, because an exit would spend its own retries. */
    private static boolean isIndependentShard(PodFact pod) {
        return pod.command().rules().failsAlone()
                && pod.command().wrapped().filter(WrappedCommand::needsRanks).isEmpty();
    }

    /** Returns an exit code that the pod's workload does not declare fatal, if there is one. */
    public static int neutralCode(PodFact pod) {
        return NEUTRAL_CODES.stream()
                .filter(code -> !pod.command().rules().fatalCodes().contains(code))
                .findFirst()
                .orElse(NEUTRAL_CODES.getFirst());
    }
}
