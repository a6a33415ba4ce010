package dev.fusebox.agent.local;

import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Distinguishes a planned exit of the application from a failure. The kubelet runs the pod's preStop hook while it
 * stops the application, so the preStop request may arrive after the lifeline has closed. If such a request may still
 * come, the failure is held back from the other members for a grace period. On the loop's thread.
 */
final class PlannedExits implements NoticeListener {
    /**
     * The extra latency of an exec hook in the agent's container over an HTTP hook. An attached operator announces a
     * planned exit sooner than either, so this delays failure reports only while no operator is attached.
     */
    static final long EXEC_HOOK_NANOS = Nanos.ofMillis(300);

    /**
     * How long a preStop request from the network stays valid. Any pod can send one, so this bounds how long that pod
     * can delay a failure report. It need not cover a long termination grace period: the operator announces a planned
     * exit when the pod is deleted, and this is the fallback for an absent operator.
     */
    static final long NETWORK_PRESTOP_NANOS = Nanos.ofMillis(120_000);

    /**
     * Maximum delay of a preStop request after the exit. Later requests do not apply to that exit, so that repeated
     * requests delay a failure report only once.
     */
    private static final long LATE_PRESTOP_NANOS = Nanos.ofMillis(1_000);

    /**
     * How long a group counts as changing after a member has left: a rolling update stops the next pod within this
     * time.
     */
    private static final long CHANGE_NANOS = Nanos.ofMillis(30_000);

    /**
     * Grace period in a changing group. On a busy node the preStop request comes up to 0.6 s after the exit, and all
     * members should learn of a failure within a second.
     */
    private static final long CHANGE_GRACE_NANOS = Nanos.ofMillis(800);

    /** A lifeline that reopens within this time belongs to the same application: no container restarts that fast. */
    private static final long RECONNECT_NANOS = Nanos.ofMillis(100);

    /** A failure that causes no notice, as in a forming group, counts as published after this time. */
    private static final long PUBLISH_TIMEOUT_NANOS = Nanos.ofMillis(1_000);

    private final Consumer<Input> inputs;
    private final Runnable leave;
    private final Supplier<List<Roster>> rosters;
    private final DelayScheduler scheduler;
    private final LongSupplier clock;
    private final LongSupplier stableGraceNanos;
    private int held;
    private boolean everHeld;

    /** The pod's local preStop hook has been called. */
    private boolean terminating;

    private long networkPrestopUntilNanos;
    private long changesUntilNanos;
    private int members;

    /** Cancels the running grace period, if any, for the exit at {@code closedNanos}. */
    private Optional<Runnable> waiting = Optional.empty();

    private long closedNanos;

    /** A failure was reported to the member and may still be retracted. */
    private boolean failing;

    /** A delayed failure has not been published yet; a recovery must wait until it has. */
    private boolean failureUnpublished;

    private boolean recoveryDeferred;

    /**
     * Creates an instance without lifelines.
     *
     * @param leave announces this member's leave
     * @param stableGraceNanos the grace period in a group that is not changing; delays every failure report
     * @param clock monotonic nanoseconds
     */
    PlannedExits(
            Consumer<Input> inputs,
            Runnable leave,
            Supplier<List<Roster>> rosters,
            DelayScheduler scheduler,
            LongSupplier stableGraceNanos,
            LongSupplier clock) {
        this.inputs = inputs;
        this.leave = leave;
        this.rosters = rosters;
        this.scheduler = scheduler;
        this.stableGraceNanos = stableGraceNanos;
        this.clock = clock;
        this.changesUntilNanos = clock.getAsLong();
        this.networkPrestopUntilNanos = clock.getAsLong();
    }

    /** Returns whether the local hook, or a network request that has not expired, has announced the termination. */
    boolean terminating() {
        return terminating || networkPrestopLeftNanos() > 0;
    }

    /** Handles the pod's local preStop hook: this member leaves once the last lifeline has closed. */
    void terminationBegins() {
        terminating = true;
        if (everHeld && held == 0) {
            cancelWait();
            leave.run();
        } else {
            retractFailure();
        }
    }

    /**
     * Handles a preStop request from the network, which alone never causes a leave. A closed lifeline is held back
     * until the agent's own termination confirms the request, or the request expires.
     */
    void onNetworkPrestop() {
        long nowNanos = clock.getAsLong();
        networkPrestopUntilNanos = nowNanos + NETWORK_PRESTOP_NANOS;
        if (nowNanos - closedNanos < LATE_PRESTOP_NANOS && retractFailure()) {
            await(NETWORK_PRESTOP_NANOS);
        }
    }

    /** Handles an opened lifeline. */
    void opened() {
        if (held == 0) {
            // A terminating pod gets no new container, so this pod is not terminating.
            terminating = false;
            networkPrestopUntilNanos = clock.getAsLong();
        }
        held++;
        everHeld = true;
        if (cancelWait() && clock.getAsLong() - closedNanos >= RECONNECT_NANOS) {
            failLate();
        }
        failing = false;
        if (failureUnpublished) {
            recoveryDeferred = true;
        } else {
            inputs.accept(new Input.ApplicationHealthy());
        }
    }

    /** Handles a closed lifeline. */
    void closed() {
        held--;
        if (terminating) {
            if (held == 0) {
                leave.run();
            }
        } else if (waiting.isEmpty()) {
            closedNanos = clock.getAsLong();
            long graceNanos = graceNanos();
            if (graceNanos > 0) {
                await(graceNanos);
            } else {
                fail();
            }
        }
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        if (notice instanceof Notice.MemberFailed || notice instanceof Notice.FuseBurnt) {
            onFailurePublished();
        }
        boolean left = notice instanceof Notice.MemberLeft;
        if (notice instanceof Notice.RosterAcknowledged newer) {
            int before = members;
            members = rosters.get().stream().mapToInt(Roster::size).sum();
            left = newer.revision() > 1 && members < before;
        }
        if (left) {
            changesUntilNanos = clock.getAsLong() + CHANGE_NANOS;
        }
    }

    private long graceNanos() {
        boolean changing = clock.getAsLong() - changesUntilNanos < 0;
        return Math.max(changing ? CHANGE_GRACE_NANOS : stableGraceNanos.getAsLong(), networkPrestopLeftNanos());
    }

    private long networkPrestopLeftNanos() {
        return Math.max(0, networkPrestopUntilNanos - clock.getAsLong());
    }

    private void await(long nanos) {
        waiting = Optional.of(scheduler.after(nanos, () -> {
            waiting = Optional.empty();
            failLate();
        }));
    }

    /** Retracts a failure that is held back or may not have reached other members. Returns whether there was one. */
    private boolean retractFailure() {
        if (cancelWait()) {
            return true;
        }
        boolean reported = failing;
        if (reported) {
            failing = false;
            inputs.accept(new Input.ApplicationHealthy());
        }
        return reported;
    }

    /** Cancels the grace period. Returns whether one was running. */
    private boolean cancelWait() {
        Optional<Runnable> was = waiting;
        waiting = Optional.empty();
        was.ifPresent(Runnable::run);
        return was.isPresent();
    }

    private void failLate() {
        failureUnpublished = true;
        fail();
        scheduler.after(PUBLISH_TIMEOUT_NANOS, this::onFailurePublished);
    }

    private void onFailurePublished() {
        failureUnpublished = false;
        if (recoveryDeferred) {
            recoveryDeferred = false;
            inputs.accept(new Input.ApplicationHealthy());
        }
    }

    private void fail() {
        failing = true;
        inputs.accept(new Input.ApplicationFailing("lifeline closed"));
    }
}
