package dev.fusebox.world.cluster;

import dev.fusebox.agent.supervisor.SupervisorAnswer;
import dev.fusebox.core.time.Nanos;

/** A command's right to run. It follows {@code lease.go} in {@code run/internal/supervise}. Times are nanoseconds. */
final class CommandLease {
    private static final long WAKING = Nanos.ofMillis(5_000);

    private final long grace;
    private SupervisorAnswer latest;
    private boolean over;
    private long renewedAt;
    private long awakeAt;

    /** Is not 0 from the end of a freeze until the agent has confirmed the epoch. */
    private long frozenFor;

    private long wokeAt;
    private long fenceBeforeFreeze;

    CommandLease(SupervisorAnswer first, long grace, long now) {
        this.grace = grace;
        latest = first;
        over = first.over();
        awakeAt = now;
        renewedAt = now;
    }

    void wake(long now) {
        if (timeout() > 0 && now - awakeAt >= timeout()) {
            fenceBeforeFreeze = frozenFor == 0 ? fenceAt() : fenceBeforeFreeze;
            frozenFor += now - awakeAt;
            wokeAt = now;
            renewedAt = now;
        }
        awakeAt = now;
    }

    void renew(SupervisorAnswer answer) {
        over = answer.over();
        if (answer.timeoutMilliseconds() >= 0) {
            confirmAfterFreeze(answer);
            latest = answer;
            renewedAt = awakeAt;
        }
    }

    private void confirmAfterFreeze(SupervisorAnswer answer) {
        if (frozenFor == 0 || awakeAt - wokeAt < period()) {
            return;
        }
        boolean removed = answer.timeoutMilliseconds() == 0;
        if (answer.intact() || (removed && !isOverdue())) {
            frozenFor = 0;
        } else if (removed) {
            over = true;
        }
    }

    boolean isOver() {
        return over;
    }

    boolean isExpired() {
        return over || isAgentLost() || mayBeReplaced() || (timeout() > 0 && silence() >= timeout());
    }

    private boolean mayBeReplaced() {
        return isOverdue() && awakeAt >= wokeAt + WAKING;
    }

    private boolean isAgentLost() {
        return !over && timeout() > 0 && awakeAt >= Math.min(renewedAt + period() + timeout(), fenceAt());
    }

    boolean isTerminating() {
        return latest.terminating() && !isAgentLost();
    }

    boolean isStale() {
        return frozenFor > 0;
    }

    boolean isOverdue() {
        return isStale() && awakeAt >= fenceBeforeFreeze;
    }

    long lateAt() {
        return timeout() > 0 ? Math.min(renewedAt + 2 * period(), fenceAt()) : Nanos.NEVER;
    }

    long fenceAt() {
        return timeout() > 0 ? renewedAt + timeout() + grace - silence() : Nanos.NEVER;
    }

    private long timeout() {
        return Nanos.ofMillis(latest.timeoutMilliseconds());
    }

    private long period() {
        return Nanos.ofMillis(latest.periodMilliseconds());
    }

    private long silence() {
        return Nanos.ofMillis(latest.silenceMilliseconds());
    }
}
