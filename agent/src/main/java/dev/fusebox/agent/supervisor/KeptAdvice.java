package dev.fusebox.agent.supervisor;

import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorOptions;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The operator's latest advice, which ends a wait that no operator is left to end. A command that has run exits, so
 * that its controller acts. A command steps aside if no operator has ever heard its pod, or if its container has
 * restarted and all members of its last epoch agree. Every other command keeps waiting, because the operator may have
 * replaced its pod. docs/develop/fence.md has the argument.
 */
final class KeptAdvice {
    /** The operator removes a pod that it does not hear only if that pod's command ends within this time. */
    private static final long LEAST_WAIT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final OperatorContact contact;
    private RunAdvice latest = RunAdvice.getDefaultInstance();
    private long ranInEpoch;

    /** When a supervisor first waited whose command can run without Fusebox. */
    private OptionalLong waitsSinceNanos = OptionalLong.empty();

    private long waitNanos;

    KeptAdvice(OperatorContact contact) {
        this.contact = contact;
    }

    void advise(RunAdvice advice) {
        latest = advice;
    }

    /** Takes each report of a supervisor. One that waits reports every second. */
    void reported(SupervisorState state, long nowNanos) {
        ranInEpoch = state.state() == SupervisorReport.State.WAITING ? state.epoch() : 0;
        int fenceMillis = state.options()
                .map(SupervisorOptions::getFenceBoundMilliseconds)
                .orElse(0);
        if (fenceMillis == 0 || state.state() != SupervisorReport.State.WAITING) {
            waitsSinceNanos = OptionalLong.empty();
        } else {
            waitsSinceNanos = OptionalLong.of(waitsSinceNanos.orElse(nowNanos));
            waitNanos = Math.max(LEAST_WAIT_NANOS, TimeUnit.MILLISECONDS.toNanos(fenceMillis));
        }
    }

    /** Returns the advice for a pod that no operator has ever heard. */
    RunAdvice withoutOperatorAt(long nowNanos) {
        if (waitsSinceNanos.isEmpty() || nowNanos - waitsSinceNanos.getAsLong() < waitNanos) {
            return current();
        }
        return stepAside(TimeUnit.NANOSECONDS.toSeconds(waitNanos));
    }

    /** Returns the advice for a pod that an operator may have heard. */
    RunAdvice forKnownPod(boolean allAgree) {
        return allAgree && couldRestartAlone() ? stepAside(latest.getUnheardSeconds()) : current();
    }

    /** Returns whether a new supervisor waits, whose predecessor would have exited by now, and it needs no epoch. */
    boolean couldRestartAlone() {
        return latest.getRestartsAlone() && ranInEpoch == 0 && waitsSinceNanos.isPresent() && isOverdue();
    }

    private boolean isOverdue() {
        return latest.getUnheardExitCode() != 0
                && contact.isLostFor(TimeUnit.SECONDS.toNanos(latest.getUnheardSeconds()));
    }

    private static RunAdvice stepAside(long unheardSeconds) {
        return RunAdvice.newBuilder()
                .setAction(RunAdvice.Action.STEP_ASIDE)
                .setUntilRestart(true)
                .setReason(
                        "This pod has not reached the operator in " + unheardSeconds
                                + " s, so the job runs unprotected. Check the operator, and this pod's network."
                                + " Once the operator is back, the job's next failure restores the protection, unless its pods fail one by one.")
                .build();
    }

    /** The wait counts from the loss of the operator, so a failure late in an outage goes to the controller at once. */
    private RunAdvice current() {
        if (ranInEpoch == 0 || !isOverdue()) {
            return latest;
        }
        return latest.toBuilder()
                .setAction(RunAdvice.Action.EXIT)
                .setExitCode(latest.getUnheardExitCode())
                .setExitEpoch(ranInEpoch)
                .setReason("This pod has not reached the operator for " + latest.getUnheardSeconds()
                        + " s, so its controller decides what follows. Check the operator, and this pod's network.")
                .build();
    }
}
