package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.Optional;

/**
 * Finds the reasons why a job does not recover without a person. Such a reason is called a stall, and sets the
 * FailureGroup's condition {@code Stalled}, with a message that says what to do. This class only reads the state of the
 * {@link RecoveryTable}, and changes no action.
 *
 * <p>An epoch is one attempt of the job's commands to run together. Agents are the Fusebox containers in the job's
 * pods.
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
                .with(Stalls.Source.WRAPPED_COMMANDS, () -> stallIf(
                                failsInSamePods(state.attempts(), seen, runSeconds),
                                Stall.Kind.REPEATED_FAILURE,
                                "The program keeps failing without getting further, and its controller only restarts the containers. Fix the error that kubectl fusebox why shows.")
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
                        Stalls.Source.LONG_WAIT,
                        () -> stallIf(
                                !seen.isIntact()
                                        && state.obstacles().withoutEpoch().hasReached(NO_EPOCH_SECONDS, now),
                                Stall.Kind.MEMBERS_CANNOT_START,
                                "No epoch has formed for ten minutes. The commands keep waiting for " + awaited
                                        + ". Check these pods, or delete them."));
    }

    /**
     * Returns whether the program keeps failing although Fusebox has given up on it. Fusebox then made the commands
     * exit, so that their controller would act, but only the containers were restarted, and the program has not got
     * further since.
     */
    private static boolean failsInSamePods(Attempts attempts, Observation seen, long runSeconds) {
        // The current epoch is described as if it ended now, so that it can be compared with the earlier attempts.
        Attempt soFar = new Attempt(
                seen.epoch().number(),
                seen.wall(),
                Attempt.End.INTERRUPTED,
                new Attempt.Run(runSeconds, Optional.empty(), false),
                Attempt.Failure.NONE,
                Optional.empty());
        return attempts.timesTried(Rung.HAND_OVER) > 0
                && !(seen.isIntact() && attempts.gotFurther(soFar))
                && seen.livePods().stream()
                        .anyMatch(pod -> pod.containers().restarts() > 0
                                && pod.command().supervised()
                                && !pod.command().rules().recreatesAllPods());
    }

    private static Optional<Stall> stallIf(boolean holds, Stall.Kind kind, String message) {
        return holds ? Optional.of(new Stall(kind, message)) : Optional.empty();
    }
}
