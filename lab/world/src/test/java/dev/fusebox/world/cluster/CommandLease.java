package dev.fusebox.world.cluster;

import dev.fusebox.agent.supervisor.SupervisorAnswer;

/** A command's right to run. It follows {@code lease.go} in {@code run/internal/supervise}. Times are seconds. */
final class CommandLease {
    private final World world;
    private final SimProcess process;
    private final double grace;
    private final Runnable onChange;
    private Runnable cancelLateTimer = () -> {};
    private SupervisorAnswer latest;
    private boolean over;
    private double renewedAt;
    private double awakeAt;

    /** Is not 0 from the end of a freeze until the agent has confirmed the epoch. */
    private double frozenFor;

    private double wokeAt;

    /**
     * A lease at one moment.
     *
     * @param late whether the status can change without a renewal
     * @param stale whether the process has woken from a freeze, and the group may have gone on without it
     * @param fenceAt when the command must have been killed
     */
    record Status(boolean expired, boolean late, boolean stale, boolean terminating, double fenceAt) {}

    CommandLease(World world, SimProcess process, SupervisorAnswer first, double grace, Runnable onChange) {
        this.world = world;
        this.process = process;
        this.grace = grace;
        this.onChange = onChange;
        latest = first;
        over = first.over();
        awakeAt = world.now();
        restartTimeout();
    }

    void renew(SupervisorAnswer answer) {
        SupervisorAnswer before = latest;
        boolean overBefore = over;
        double frozenBefore = frozenFor;
        detectFreeze();
        over = answer.over();
        if (answer.timeoutMilliseconds() >= 0) {
            confirmAfterFreeze(answer);
            latest = answer;
            restartTimeout();
        }
        if (!latest.equals(before) || over != overBefore || frozenFor != frozenBefore) {
            onChange.run();
        }
    }

    private void confirmAfterFreeze(SupervisorAnswer answer) {
        if (frozenFor == 0 || world.now() - wokeAt < period()) {
            return;
        }
        boolean removed = answer.timeoutMilliseconds() == 0;
        if (answer.intact() || (removed && frozenFor < timeout() + grace)) {
            frozenFor = 0;
        } else if (removed) {
            over = true;
        }
    }

    Status status() {
        detectFreeze();
        boolean limited = timeout() > 0;
        double age = world.now() - renewedAt;
        double silence = latest.silenceMilliseconds() / 1e3;
        boolean agentLost = !over && limited && age >= period() + timeout();
        return new Status(
                over || agentLost || (limited && silence >= timeout()),
                limited && age >= 2 * period(),
                frozenFor > 0,
                latest.terminating() && !agentLost,
                limited ? renewedAt + timeout() + grace - silence : Double.POSITIVE_INFINITY);
    }

    private void detectFreeze() {
        double gap = world.now() - awakeAt;
        if (timeout() > 0 && gap >= timeout()) {
            frozenFor += gap;
            wokeAt = world.now();
            restartTimeout();
        }
        awakeAt = world.now();
    }

    private void restartTimeout() {
        renewedAt = world.now();
        stop();
        if (timeout() > 0) {
            // The microsecond keeps a rounding error from hiding that the lease is late.
            cancelLateTimer = process.after(World.nanos(2 * period() + 1e-6), onChange);
        }
    }

    void stop() {
        cancelLateTimer.run();
    }

    private double timeout() {
        return latest.timeoutMilliseconds() / 1e3;
    }

    private double period() {
        return latest.periodMilliseconds() / 1e3;
    }
}
