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
 * Tells the planned end of an application from its failure. The kubelet runs the pod's preStop hook while it ends the application, so the hook's
 * word may come after the end. An end that a later word may explain waits for it; nothing is said to other members until then. On the loop's thread.
 */
final class PlannedExits implements NoticeListener {
    /**
     * How long a hook that starts a program in the agent's container takes longer than one that is an HTTP request. An attached operator tells of a
     * planned end sooner than either, so this delays the report of a failure only while there is none.
     */
    static final long EXEC_HOOK_NANOS = Nanos.ofMillis(300);

    /**
     * How long a word over the network counts. Any pod can send it, so this bounds the delay of a failure's report that it can cause. It need not
     * cover a long grace period: the operator tells the members of a planned end when the pod is deleted. This covers its absence.
     */
    static final long NETWORK_PRESTOP_NANOS = Nanos.ofMillis(120_000);

    /** A hook's word comes within that after the end. Later ones explain nothing, so that words that are repeated delay a failure's report only once. */
    private static final long LATE_PRESTOP_NANOS = Nanos.ofMillis(1_000);

    /** After a member has gone, the next one of a rolling update goes within that. */
    private static final long CHANGE_NANOS = Nanos.ofMillis(30_000);

    /** On a busy node the hook's word comes up to 0.6 s after the end, and a failure is to be known to all members within a second. */
    private static final long CHANGE_GRACE_NANOS = Nanos.ofMillis(800);

    /** No container is started again so soon: it is the same application, with another lifeline. */
    private static final long RECONNECT_NANOS = Nanos.ofMillis(100);

    /** Where nobody is told of a failure, as in a group that forms, it is over after that. */
    private static final long PUBLISH_TIMEOUT_NANOS = Nanos.ofMillis(1_000);

    private final Consumer<Input> inputs;
    private final Runnable leave;
    private final Supplier<List<Roster>> rosters;
    private final Scheduler scheduler;
    private final LongSupplier clock;
    private final LongSupplier stableGraceNanos;
    private int held;
    private boolean everHeld;

    /** The pod's own hook said that the pod terminates. */
    private boolean terminating;

    private long networkPrestopUntilNanos;
    private long changesUntilNanos;
    private int members;

    /** Cancels the wait for an explanation of the end at that time, if there is one. */
    private Optional<Runnable> waiting = Optional.empty();

    private long closedNanos;

    /** A failure was said and may still be taken back. */
    private boolean failing;

    /** A failure was said late, and nobody was told yet: what is well again must not take it back. */
    private boolean failureUnpublished;

    private boolean recoveryDeferred;

    /**
     * Without an application yet.
     *
     * @param leave says that this member ends as planned
     * @param stableGraceNanos how long an end waits for an explanation in a group that does not change: delays the report of each failure
     * @param clock monotonic nanoseconds
     */
    PlannedExits(
            Consumer<Input> inputs,
            Runnable leave,
            Supplier<List<Roster>> rosters,
            Scheduler scheduler,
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

    /** Whether the pod terminates, by a word that still counts. */
    boolean terminating() {
        return terminating || networkPrestopLeftNanos() > 0;
    }

    /** The pod's own hook says that the pod terminates: this member leaves when the last lifeline has closed. */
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
     * A caller on the network says that the pod terminates. That alone makes no member leave: the end of a lifeline waits for the end of this agent,
     * which proves it, until the word expires.
     */
    void onNetworkPrestop() {
        long nowNanos = clock.getAsLong();
        networkPrestopUntilNanos = nowNanos + NETWORK_PRESTOP_NANOS;
        if (nowNanos - closedNanos < LATE_PRESTOP_NANOS && retractFailure()) {
            await(NETWORK_PRESTOP_NANOS);
        }
    }

    /** A lifeline was opened. */
    void opened() {
        if (held == 0) {
            // A pod that ends gets no new container.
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
            inputs.accept(new Input.ApplicationWell());
        }
    }

    /** A lifeline closed. */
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

    /** Whether there was an end whose failure other members do not know yet. */
    private boolean retractFailure() {
        if (cancelWait()) {
            return true;
        }
        boolean reported = failing;
        if (reported) {
            failing = false;
            inputs.accept(new Input.ApplicationWell());
        }
        return reported;
    }

    /** Whether there was an end to forget. */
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
            inputs.accept(new Input.ApplicationWell());
        }
    }

    private void fail() {
        failing = true;
        inputs.accept(new Input.ApplicationFailing("lifeline closed"));
    }
}
