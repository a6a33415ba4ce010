package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Carries out a {@link HandOver}, by which Fusebox stops restarting a job and leaves it to the workload's controller.
 * The supervisors are waiting to start the command in the next epoch. This record tells each to exit with a certain
 * code, or to let its command run on as without Fusebox, until all have followed.
 *
 * <p>The <em>cause</em> is the pod whose command failed first. The other pods are its <em>victims</em>.
 *
 * @param causeCodes the exit code of the command that caused the failure, by its pod's UID; empty if there is none
 * @param only the UID of the cause, if it alone exits. When its controller would replace just that pod, the exit of
 *     each victim would spend one of the workload's retries for nothing
 * @param unstarted by UID, the container restart counts of the pods whose supervisors are to exit before their first
 *     command. A changed count shows that the supervisor has exited
 * @param stored whether the group's status records the hand-over, so that a new leader of the operator would know of it
 */
public record Exits(
        HandOver handOver,
        long decidedNanos,
        Map<String, Integer> causeCodes,
        Optional<String> only,
        Map<String, Integer> unstarted,
        boolean stored) {

    /**
     * When the workload forbids a retry after the cause's exit code, the victims exit this much later, because a
     * controller acts on the first failure that it sees.
     */
    private static final long LEAD_SECONDS = 30;

    /**
     * A command waits this long for the status to store that it may run on, which a new leader must know. After that
     * time it exits instead.
     */
    private static final long STORE_SECONDS = 30;

    /**
     * The codes from which a victim's is chosen. They are those of ordinary failures: of fusebox-run itself, of an
     * exception, and of an abort by NCCL's watchdog.
     */
    private static final List<Integer> NEUTRAL_CODES = List.of(125, 1, 134);

    /** Begins the hand-over of a job that has waited too long for its next epoch. */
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
        if (handOver.manner() == HandOver.Manner.FINAL) {
            return Optional.of(afterWait(handOver, seen))
                    .filter(_ -> failure.pods().stream().anyMatch(seen.commands()::waits));
        }
        // When the user has set a limit of failures (--restarts or --give-up-after), the cause never exits alone.
        boolean mayBeAlone = handOver.manner() == HandOver.Manner.CAUSE_MAY_EXIT_ALONE && failure.userLimit() == 0;
        Optional<PodFact> culprit = failure.culprit().map(JobFailure.Culprit::pod);
        // A supervisor for which hasRun holds has yet to exit. When an earlier hand-over may have ended the cause
        // alone, the victims' supervisors are still there, so only the cause shows whether it was followed.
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

    /** Returns the hand-over without the commands that have followed; empty once all have, or the job runs again. */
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
        if (handOver.manner() == HandOver.Manner.FINAL) {
            return new HealthEvent.SteppedAside(handOver.why() + " The commands exit with code "
                    + HandOver.GIVEN_UP_CODE + ", which ends the workload.");
        }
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
     * because a new leader that does not know of it might give its rank (its number in the job) to another pod.
     */
    Optional<RunAdvice> order(PodFact pod, Observation seen) {
        boolean isCause = causeCodes.containsKey(pod.uid());
        boolean isFinal = handOver.manner() == HandOver.Manner.FINAL;
        boolean runsOn =
                handOver.manner() == HandOver.Manner.ALL_RUN_ON || (!isCause && !isFinal && isIndependentShard(pod));
        long seconds = TimeUnit.NANOSECONDS.toSeconds(seen.nowNanos() - decidedNanos);
        boolean waitsForStatus = runsOn && !stored && seconds < STORE_SECONDS;
        boolean waitsForCause =
                handOver.manner() == HandOver.Manner.CAUSE_EXITS_FIRST && !isCause && seconds < LEAD_SECONDS;
        if (!concerns(pod, seen) || waitsForStatus || waitsForCause) {
            return Optional.empty();
        }
        return Optional.of(RunAdvice.newBuilder()
                .setAction(runsOn && stored ? RunAdvice.Action.STEP_ASIDE : RunAdvice.Action.EXIT)
                .setExitCode(isFinal ? HandOver.GIVEN_UP_CODE : causeCodes.getOrDefault(pod.uid(), neutralCode(pod)))
                .setExitEpoch(seen.commands().hasRun(pod) ? seen.epoch().number() : 0)
                .setReason(handOver.why())
                .build());
    }

    /** Returns whether the hand-over applies to the pod's supervisor, and that supervisor has not exited yet. */
    private boolean concerns(PodFact pod, Observation seen) {
        return unstarted.containsKey(pod.uid())
                || (seen.commands().hasRun(pod) && only.stream().allMatch(pod.uid()::equals));
    }

    /**
     * Returns whether the pod's controller would answer its exit by replacing only this pod. A container that has
     * restarted before shows that exits lead to restarts of containers instead.
     */
    private static boolean isReplacedAlone(PodFact pod) {
        RunRules rules = pod.command().rules();
        return rules.size() > 0
                && !rules.recreatesAllPods()
                && !rules.failsAlone()
                && pod.containers().restarts() == 0;
    }

    /**
     * Returns whether the pod belongs to a Job that counts retries for each index, and needs no rank from Fusebox. Such
     * a victim runs on, because an exit would spend its own retries.
     */
    private static boolean isIndependentShard(PodFact pod) {
        return pod.command().rules().failsAlone()
                && pod.command().wrapped().filter(WrappedCommand::mayNeedRank).isEmpty();
    }

    /** Returns an exit code that the pod's workload does not declare fatal (not to be retried), if there is one. */
    public static int neutralCode(PodFact pod) {
        return NEUTRAL_CODES.stream()
                .filter(code -> !pod.command().rules().fatalCodes().contains(code))
                .findFirst()
                .orElse(NEUTRAL_CODES.getFirst());
    }
}
