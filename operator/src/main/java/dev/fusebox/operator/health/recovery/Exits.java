package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.ladder.Facts;
import dev.fusebox.operator.health.ladder.HandOver;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RunRules;
import dev.fusebox.operator.roster.WrappedCommand;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Carries out one hand-over: tells each waiting command how to end. Not thread-safe; time is an argument. */
public final class Exits {
    /** A controller judges the first failure that it sees, so a fatal exit code gets this lead. */
    private static final long LEAD_SECONDS = 30;

    /** The exit codes of a failure of fusebox-run itself, of an exception, and of an abort by NCCL's watchdog. */
    private static final List<Integer> NEUTRAL_CODES = List.of(125, 1, 134);

    private final HandOver reason;
    private final Optional<Facts.Failed> failed;
    private final Commands commands;
    private final long decidedNanos;

    /** By UID, the restart counts of the pods whose supervisors are to exit before their first command. */
    private final Map<String, Integer> unstarted;

    /** The UID of the only pod that exits, if the others would each spend a retry for nothing. */
    private final Optional<String> only;

    private boolean stored;

    Exits(HandOver reason, Facts facts, Commands commands, Evaluation now) {
        boolean endsWait = reason.kind() == HandOver.Kind.NO_EPOCH;
        this.reason = reason;
        this.failed = facts.failed().filter(any -> !endsWait);
        this.commands = commands;
        this.only = failed.filter(its -> reason.kind() == HandOver.Kind.NO_PROGRESS
                        && its.userLimit() == 0
                        && its.attempt().suspect().isPresent())
                .flatMap(Facts.Failed::culprit)
                .filter(Exits::isReplacedAlone)
                .map(PodFact::uid);
        this.decidedNanos = now.nowNanos();
        this.unstarted = facts.pods().stream()
                .filter(pod -> endsWait && !commands.hasRun(pod))
                .collect(Collectors.toMap(PodFact::uid, pod -> pod.containers().restarts()));
    }

    HealthEvent event() {
        if (only.isPresent()) {
            return new HealthEvent.SteppedAside(
                    reason.why() + " The failed command exits, and its controller decides what follows.");
        }
        return new HealthEvent.SteppedAside(reason.why()
                + (reason.kind() == HandOver.Kind.FAILS_IN_GROUP
                        ? " The commands go on as without the labels, and are only watched."
                        : " The commands exit with a failure, and their controller decides what follows."));
    }

    void stored() {
        stored = true;
    }

    /** Returns whether any command has yet to follow. */
    boolean update(List<PodFact> pods) {
        unstarted
                .keySet()
                .retainAll(PodUids.uids(pods.stream()
                        .filter(pod -> commands.waits(pod)
                                && pod.containers().restarts() == unstarted.getOrDefault(pod.uid(), -1))
                        .toList()));
        return !unstarted.isEmpty() || pods.stream().anyMatch(this::isDue);
    }

    /** A command goes on alone only by a stored decision. If that cannot be stored in time, the command exits. */
    void advise(PodFact pod, RunAdvice.Builder advice, long nowNanos) {
        // Only the cause exits with its command's code. A victim's could end a job that its controller would retry.
        Optional<Integer> ownCode = failed.filter(its ->
                        its.exitCode() > 0 && its.culprit().map(PodFact::uid).equals(Optional.of(pod.uid())))
                .map(Facts.Failed::exitCode);
        boolean goesOn = reason.kind() == HandOver.Kind.FAILS_IN_GROUP || (ownCode.isEmpty() && isIndependent(pod));
        boolean delayed = (goesOn && !stored) || (reason.kind() == HandOver.Kind.FATAL_CODE && ownCode.isEmpty());
        if ((isDue(pod) || unstarted.containsKey(pod.uid()))
                && (!delayed || TimeUnit.NANOSECONDS.toSeconds(nowNanos - decidedNanos) >= LEAD_SECONDS)) {
            advice.setAction(goesOn && stored ? RunAdvice.Action.STEP_ASIDE : RunAdvice.Action.EXIT)
                    .setExitCode(ownCode.orElseGet(() -> neutralCode(pod)))
                    .setExitEpoch(commands.hasRun(pod) ? commands.epoch().number() : 0)
                    .setReason(reason.why());
        }
    }

    private boolean isDue(PodFact pod) {
        return commands.hasRun(pod) && only.stream().allMatch(pod.uid()::equals);
    }

    private static boolean isReplacedAlone(PodFact pod) {
        RunRules rules = pod.command().rules();
        return rules.size() > 0
                && !rules.recreatesAllPods()
                && !rules.failsAlone()
                && pod.containers().restarts() == 0;
    }

    /** An independent shard goes on by itself, because an exit would spend its own retries. */
    private static boolean isIndependent(PodFact pod) {
        return pod.command().rules().failsAlone()
                && pod.command().wrapped().filter(WrappedCommand::needsRanks).isEmpty();
    }

    /** Returns a code that the workload does not declare fatal, if there is one. */
    public static int neutralCode(PodFact pod) {
        return NEUTRAL_CODES.stream()
                .filter(code -> !pod.command().rules().fatalCodes().contains(code))
                .findFirst()
                .orElse(NEUTRAL_CODES.getFirst());
    }
}
