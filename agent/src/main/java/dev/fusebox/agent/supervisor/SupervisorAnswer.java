package dev.fusebox.agent.supervisor;

import dev.fusebox.proto.v1.BarrierStatus;

/**
 * The agent's answer to a supervisor's report. For a command that runs, it is the renewal of its lease.
 *
 * @param intact whether the supervisor's epoch is intact, the agent cannot have missed its burn, and a command that
 *     is about to start gets the epoch's hard lease with this answer
 * @param over whether the supervisor's epoch has ended without an event, as after a dismissal or under fate None
 * @param timeoutMilliseconds how long the command may run without a renewal; 0 for any time, -1 if the agent is
 *     not sure of the epoch and so renews nothing
 * @param silenceMilliseconds how long this agent has heard too few of its peers
 * @param terminating whether the kubelet has begun to end the pod
 * @param supervisorAddress where the supervisor listens while its command runs; empty for nowhere
 * @param barrier what the next epoch waits for; empty if the operator has not said so
 */
public record SupervisorAnswer(
        boolean intact,
        boolean over,
        long timeoutMilliseconds,
        long silenceMilliseconds,
        boolean terminating,
        String supervisorAddress,
        BarrierStatus barrier,
        HardLease hardLease) {
    private static final long LONGEST_PERIOD_MILLISECONDS = 1_000;

    /** Peers confirm an epoch within milliseconds, and the lease runs out in the meantime. */
    private static final long UNSURE_PERIOD_MILLISECONDS = 100;

    /** Returns the time until the next renewal. */
    public long periodMilliseconds() {
        if (timeoutMilliseconds < 0) {
            return UNSURE_PERIOD_MILLISECONDS;
        }
        return timeoutMilliseconds > 0
                ? Math.min(timeoutMilliseconds / 4, LONGEST_PERIOD_MILLISECONDS)
                : LONGEST_PERIOD_MILLISECONDS;
    }
}
