package dev.fusebox.world.life;

import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.life.Fault.Kind;
import java.util.Optional;

/**
 * Charges the time that one job loses to the latest fault that has stopped it. Lost time is the time that has not gone
 * into steps that last. The latest slow node is charged with all longer steps, and with each move or drain for slowness.
 */
final class Bookkeeper {
    /** A job that has made this many steps on sound nodes works, even if its next checkpoint is an hour away. */
    private static final int WORKING_SECONDS = 30;

    private final Program program;
    private final Account account;
    private Optional<Fault> latest = Optional.empty();
    private double bookedSeconds;
    private double steadyLostSeconds;

    /** The job's progress and starts when the latest fault hit it, and the steps of that progress which are not saved. */
    private double progressAtHit;

    private int startsAtHit;
    private double unsavedSeconds;

    /** Whether the job was last stopped to leave a slow node. */
    private boolean moves;

    private int slowAt;
    private boolean slowHitsJob;
    private double slowedSeconds;
    private double moveSeconds;

    private long checkpoint;
    private int workedAt;

    /** Begins with a job that works. */
    Bookkeeper(Program program, Account account) {
        this.program = program;
        this.account = account;
        checkpoint = program.checkpoint();
        bookedSeconds = -program.progress();
        steadyLostSeconds = bookedSeconds;
    }

    /** Looks at the job. Call it after each second that is not skipped. */
    void sample(int now) {
        boolean steady = program.isSteady();
        if (program.checkpoint() > checkpoint || (steady && program.steadySeconds() >= WORKING_SECONDS)) {
            checkpoint = program.checkpoint();
            workedAt = now;
        }
        if (steady) {
            steadyLostSeconds = lostSeconds(now);
        }
        if (program.starts() == startsAtHit) {
            unsavedSeconds = Math.max(0, progressAtHit - program.checkpoint());
        }
    }

    /** Returns when the job last worked, or was submitted again. */
    int workedAt() {
        return workedAt;
    }

    /** Notes a fault that stops the job. */
    void onHit(Fault fault, int now) {
        close(lostSeconds(now));
        latest = Optional.of(fault);
        moves = false;
        progressAtHit = program.progress();
        startsAtHit = program.starts();
    }

    /** Notes that a node has become slow. If it is a spare, a pod may land there later. */
    void onSlowNode(Fault fault, boolean hitsJob, int now) {
        if (moves) {
            close(lostSeconds(now));
        }
        closeSlow();
        slowAt = fault.start();
        slowHitsJob = hitsJob;
    }

    /** Notes that the job, which has just worked, is stopped to leave a slow node. */
    void onMove() {
        close(steadyLostSeconds);
        moves = true;
    }

    void onCall(boolean jobFailed, int now) {
        account.calls.add(new Account.Call(
                moves ? Kind.SLOW_NODE : latest.map(Fault::kind).orElse(Kind.CRASH),
                moves ? slowAt : latest.map(Fault::start).orElse(0),
                now,
                jobFailed));
        bookedSeconds += SimulatedJob.PERSON_SECONDS;
        workedAt = now + SimulatedJob.PERSON_SECONDS;
    }

    void end(int now) {
        close(lostSeconds(now));
        closeSlow();
    }

    private double lostSeconds(int now) {
        return now - program.progress() - program.slowedSeconds();
    }

    private void close(double lostSeconds) {
        double seconds = Math.max(0, lostSeconds - bookedSeconds);
        bookedSeconds += seconds;
        if (moves) {
            moveSeconds += seconds;
        } else {
            double unsaved = Math.min(seconds, unsavedSeconds);
            latest.ifPresent(fault ->
                    account.losses.add(new Account.Loss(fault.kind(), fault.start(), seconds - unsaved, unsaved)));
        }
    }

    private void closeSlow() {
        double seconds = moveSeconds + program.slowedSeconds() - slowedSeconds;
        if (slowHitsJob || seconds > 1) {
            account.losses.add(new Account.Loss(Kind.SLOW_NODE, slowAt, seconds));
        }
        slowedSeconds = program.slowedSeconds();
        moveSeconds = 0;
    }
}
