package dev.fusebox.world.cluster;

import dev.fusebox.agent.supervisor.HardLease;
import dev.fusebox.agent.supervisor.SupervisorAnswer;
import dev.fusebox.core.time.Nanos;

/**
 * Decides when one command gets its signals. It follows {@code machine.go} and {@code ending.go} in
 * {@code run/internal/supervise}, and has their names. It lacks {@code hold.go}, because a simulated command saves
 * only on SIGTERM. Times are nanoseconds.
 */
final class SupervisorMachine {
    private static final long TICK = Nanos.ofMillis(100);
    static final long REPORT_TIMEOUT = Nanos.ofMillis(1_000);

    final CommandLease lease;
    Cause cause = Cause.NONE;
    boolean gotSigterm;
    boolean announced;

    private final SimCommand command;
    private final long grace;
    private final long saveWithin;
    private long now;
    private boolean saves;
    private boolean senderOwnsDeadline;
    private boolean heldSigterm;
    private boolean fenced;
    private boolean epochIsOver;
    private long endBegunAt;
    private long hardLeaseEnd = Nanos.NEVER;
    private long killAt = Nanos.NEVER;
    private long liftedKillAt = Nanos.NEVER;
    private boolean terminated;
    private boolean killed;

    /** Why a command ends. The first one counts. */
    enum Cause {
        NONE,
        EPOCH_OVER,
        REMOVED,
        LEASE_EXPIRED,
        SUCCEEDED,
        FAILED,
        SIGNALLED,
        DEPARTING
    }

    SupervisorMachine(SimCommand command, JobSettings settings, SupervisorAnswer first, long now) {
        this.command = command;
        this.now = now;
        grace = World.nanos(settings.graceSeconds());
        saveWithin = World.nanos(settings.saveWithinSeconds());
        lease = new CommandLease(first, Math.max(grace, saveWithin), now);
    }

    /** Sets the time of the next event. */
    void wake(long at) {
        now = at;
        lease.wake(at);
    }

    /** Follows {@code hard_lease.go}. */
    void renew(HardLease hard, long requestedAt) {
        long end = requestedAt + Nanos.ofMillis(hard.endMilliseconds());
        if (now >= hardLeaseEnd) {
            return;
        }
        if (hard.milliseconds() == 0) {
            hardLeaseEnd = Nanos.NEVER;
        } else if (hardLeaseEnd == Nanos.NEVER || end > hardLeaseEnd) {
            hardLeaseEnd = end;
        }
    }

    /** Returns the end of the hard lease if that is still to come, and comes before the time that is due. */
    long limit(long due) {
        return hardLeaseEnd > now ? Math.min(due, hardLeaseEnd) : due;
    }

    /** Sends the signals that are due after an event, and returns the time of the next tick. */
    long advance() {
        command.setStopped(lease.isOverdue());
        if (now >= hardLeaseEnd && cause == Cause.NONE) {
            end(Cause.LEASE_EXPIRED);
        }
        if (heldSigterm && !lease.isStale() && now < hardLeaseEnd) {
            heldSigterm = false;
            onFirstSigterm();
        }
        if (lease.isTerminating() && !lease.isStale() && saveWithin > 0 && cause == Cause.NONE) {
            depart();
        }
        if (lease.isExpired() && cause == Cause.NONE && (!senderOwnsDeadline || isStale())) {
            fenced = !lease.isOver() && keepsDeadline();
            end(Cause.LEASE_EXPIRED);
        }
        if (cause != Cause.NONE && !command.hasEnded() && !killed) {
            signalProcesses();
        }
        if (cause == Cause.NONE && now < lease.lateAt() && !lease.isStale()) {
            return Nanos.NEVER;
        }
        return killed || command.hasEnded() ? now + TICK : Math.clamp(killAt, now + Nanos.ofMillis(1), now + TICK);
    }

    private boolean keepsDeadline() {
        return cause == Cause.NONE && !senderOwnsDeadline && !lease.isTerminating();
    }

    void onSigterm() {
        gotSigterm = true;
        if (isStale()) {
            heldSigterm = true;
        } else {
            onFirstSigterm();
        }
    }

    private void onFirstSigterm() {
        senderOwnsDeadline = true;
        if (!saves && saveWithin > 0 && cause == Cause.NONE) {
            depart();
        } else if (!saves) {
            command.terminate();
        }
    }

    private void depart() {
        saves = true;
        end(Cause.DEPARTING);
    }

    private boolean isStale() {
        return lease.isOverdue() || (lease.isStale() && !senderOwnsDeadline && !terminated);
    }

    void onExit(int code) {
        if (cause == Cause.NONE && gotSigterm) {
            senderOwnsDeadline = !heldSigterm;
            announced = true;
            end(Cause.SIGNALLED);
        } else if (cause == Cause.NONE) {
            end(code == 0 ? Cause.SUCCEEDED : Cause.FAILED);
        }
    }

    void onEpochEnd(SimLocalApi.EpochEnd end) {
        fenced |= end == SimLocalApi.EpochEnd.DELETED_BY_FORCE;
        fenced |= end == SimLocalApi.EpochEnd.ISOLATED && keepsDeadline();
        epochIsOver = true;
        boolean ranUntilNow = cause == Cause.NONE || cause == Cause.SUCCEEDED || cause == Cause.FAILED;
        if (saveWithin > 0 && end.mayBePlanned() && ranUntilNow) {
            saves = true;
            killAt = Nanos.NEVER;
        }
        if (cause == Cause.NONE && (!senderOwnsDeadline || fenced)) {
            end(end.isRemoval() ? Cause.REMOVED : Cause.EPOCH_OVER);
        }
    }

    private void signalProcesses() {
        boolean mayTerminate = announced || now - endBegunAt >= REPORT_TIMEOUT || now >= lease.lateAt();
        if (now >= killAt || now >= hardLeaseEnd) {
            kill();
        } else if (isStale()) {
            if (epochIsOver || lease.isExpired()) {
                kill();
            }
        } else if ((senderOwnsDeadline || lease.isTerminating()) && !fenced) {
            liftedKillAt = Math.min(liftedKillAt, killAt);
            killAt = Nanos.NEVER;
            if (command.hasExited() || (saves && mayTerminate)) {
                terminate();
            }
        } else if (!terminated && now >= lease.fenceAt()) {
            kill();
        } else if (mayTerminate) {
            terminate();
            if (killAt == Nanos.NEVER) {
                killAt = Math.min(
                        now + (saves && !fenced ? saveWithin : grace), Math.min(lease.fenceAt(), liftedKillAt));
            }
        }
    }

    private void terminate() {
        terminated = true;
        command.terminate();
    }

    private void kill() {
        killed = true;
        command.kill();
    }

    private void end(Cause why) {
        cause = why;
        endBegunAt = now;
    }
}
