package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.rules.ReplaceRule;
import dev.fusebox.proto.v1.RunAdvice;
import java.time.Instant;
import java.util.Optional;

/**
 * Finds the reasons why a job does not recover without a person. Such a reason is called a stall, and sets the
 * FailureGroup's condition {@code Stalled}, with a message that says what to do. This class only reads the state of the
 * {@link RecoveryTable}, and changes no action.
 */
public final class RecoveryStalls {
    /**
     * Most agents must be out of reach for this long. They find a new leader of the operator, or come back after a
     * crash, well within this time.
     */
    private static final long UNREACHABLE_SECONDS = 120;

    /** A restart that shows no sign of life for this long is not just slow to load. */
    private static final long LIFELESS_SECONDS = 600;

    /** Commands that hold their nodes for this long without an epoch cost enough to tell a person. */
    private static final long NO_EPOCH_SECONDS = 600;

    private RecoveryStalls() {}

    /**
     * Returns the stall that takes precedence.
     *
     * @param runSeconds for how long the commands of the current epoch have run
     * @param awaited what the group waits for, as a clause
     */
    public static Stalls of(RecoveryState state, Observation seen, long runSeconds, String awaited) {
        long now = seen.nowNanos();
        return Stalls.NONE
                .with(
                        Stalls.Source.UNREACHABLE_AGENTS,
                        () -> stallIf(
                                state.lostPods().agentsUnreachable().hasReached(UNREACHABLE_SECONDS, now),
                                Stall.Kind.AGENTS_UNREACHABLE,
                                "Most agents of the group do not reach the operator or each other, so Fusebox cannot tell which pod is lost."
                                        + " Check the network policies, the nodes, and the log of the container fusebox-agent."))
                .with(
                        Stalls.Source.WRAPPED_COMMANDS,
                        () -> stallIf(
                                        failsInSamePods(state.attempts(), seen, runSeconds),
                                        Stall.Kind.REPEATED_FAILURE,
                                        "The program keeps failing without getting further, and its controller only restarts the containers. Fix the error that kubectl fusebox why shows.")
                                .or(() -> pauses(state.attempts(), seen, runSeconds))
                                .or(() -> state.obstacles()
                                        .inEffect()
                                        .flatMap(obstacle -> stallIf(
                                                obstacle.action() == RunAdvice.Action.WAIT,
                                                Stall.Kind.MEMBERS_CANNOT_START,
                                                "The commands wait, because they need their ranks from Fusebox. "
                                                        + obstacle.why()))))
                .with(
                        Stalls.Source.LIFELESS_RESTART,
                        () -> stallIf(
                                state.lifeless().hasLasted(LIFELESS_SECONDS, seen),
                                Stall.Kind.LIFELESS_RESTART,
                                "The job made progress before its restart, but has been lifeless since, and has not got going for ten minutes. Fusebox leaves it running."
                                        + " It may wait for a lock file of its last start: delete its pods, and look for such files on its volumes."))
                .with(
                        Stalls.Source.USELESS_REPLACEMENTS,
                        () -> stallIf(
                                replacementsHaveNotHelped(state.attempts(), seen),
                                Stall.Kind.REPLACEMENTS_CANNOT_START,
                                "Several new pods of one rank have not helped. The commands keep waiting for " + awaited
                                        + ". Read the events and logs of these pods."))
                .with(
                        Stalls.Source.LONG_WAIT,
                        () -> stallIf(
                                !seen.isIntact()
                                        && state.obstacles().withoutEpoch().hasReached(NO_EPOCH_SECONDS, now),
                                Stall.Kind.MEMBERS_CANNOT_START,
                                "No epoch has formed for ten minutes. The commands keep waiting for " + awaited
                                        + ". Check these pods, or delete them."));
    }

    /**
     * Returns whether one rank has had more replacements since the job's last run than it gets without a pause. That
     * pause is a stall of its own, which would otherwise end with each new pod while the job stays down. An epoch that
     * ended within a second is no run.
     */
    private static boolean replacementsHaveNotHelped(Attempts attempts, Observation seen) {
        if (seen.isIntact()
                || seen.livePods().stream().noneMatch(pod -> pod.command().supervised())) {
            return false;
        }
        Instant lastRun = attempts.runs()
                .map(Attempts.Entry::attempt)
                .filter(attempt -> attempt.run().seconds() > 0)
                .map(Attempt::at)
                .findFirst()
                .orElse(Instant.MIN);
        return seen.recentRepairs().mostReplacementsOfOneRank(lastRun) > ReplaceRule.ROUNDS_WITHOUT_PAUSE;
    }

    /**
     * Returns whether the program keeps failing although Fusebox has given up on it. Fusebox then made the commands
     * exit, so that their controller would act, but only the containers were restarted, and the program has not got
     * further since.
     */
    private static boolean failsInSamePods(Attempts attempts, Observation seen, long runSeconds) {
        return stillFails(attempts, seen, runSeconds)
                && Stretch.of(attempts).timesTried(Rung.HAND_OVER) > 0
                && seen.livePods().stream()
                        .anyMatch(pod -> pod.containers().restarts() > 0
                                && pod.command().supervised()
                                && !pod.command().rules().recreatesAllPods());
    }

    private static Optional<Stall> pauses(Attempts attempts, Observation seen, long runSeconds) {
        RemediationPolicy policy = seen.spec().remediation();
        return stallIf(
                !seen.livePods().isEmpty()
                        && stillFails(attempts, seen, runSeconds)
                        && Patience.of(attempts, policy).waits(),
                Stall.Kind.REPEATED_FAILURE,
                "The program keeps failing without progress. Fusebox restarts it with growing pauses, in case the cause passes, and gives it up after "
                        + policy.maxSecondsWithoutProgress() / 60
                        + " minutes of this. Read its error with kubectl fusebox why.");
    }

    /** Returns false once the running epoch has outlasted the last failed one. */
    private static boolean stillFails(Attempts attempts, Observation seen, long runSeconds) {
        Attempt.Run soFar = new Attempt.Run(runSeconds, Optional.empty(), false);
        return !seen.isIntact()
                || (runSeconds < Attempts.LONG_RUN_SECONDS
                        && attempts.runs()
                                .map(Attempts.Entry::attempt)
                                .filter(Attempt::isFailure)
                                .limit(1)
                                .anyMatch(last -> !soFar.outlasts(last.run())));
    }

    private static Optional<Stall> stallIf(boolean holds, Stall.Kind kind, String message) {
        return holds ? Optional.of(new Stall(kind, message)) : Optional.empty();
    }
}
