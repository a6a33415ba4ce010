package dev.fusebox.world.life;

import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.life.Fault.Kind;
import java.util.Optional;

/**
 * Charges the time that one job loses to the latest fault that has hit it. Lost time is the time that has not gone
 * into steps that last. What slow nodes cost is charged to the latest of them.
 */
final class Bookkeeper {
    private final Program program;
    private final Account account;
    private Optional<Fault> latest = Optional.empty();
    private Optional<Fault> latestSlow = Optional.empty();
    private double bookedSeconds;
    private double slowedSeconds;

    /** The time that restarts have cost since the latest slow node, before any other fault. */
    private double ownSeconds;

    private long checkpoint;
    private int workedAt;

    /** Begins with a job that works. */
    Bookkeeper(Program program, Account account) {
        this.program = program;
        this.account = account;
        checkpoint = program.checkpoint();
        bookedSeconds = -program.progress();
    }

    /** Returns when the job last saved its work, or was submitted again. */
    int workedAt(int now) {
        if (program.checkpoint() > checkpoint) {
            checkpoint = program.checkpoint();
            workedAt = now;
        }
        return workedAt;
    }

    void onHit(Fault fault, int now) {
        close(now);
        if (fault.kind() == Kind.SLOW_NODE) {
            closeSlow();
            latestSlow = Optional.of(fault);
        }
        latest = Optional.of(fault);
    }

    void onCall(boolean jobFailed, int now) {
        account.calls.add(new Account.Call(
                latest.map(Fault::kind).orElse(Kind.CRASH),
                latest.map(Fault::start).orElse(0),
                now,
                jobFailed));
        bookedSeconds += SimulatedJob.PERSON_SECONDS;
        workedAt = now + SimulatedJob.PERSON_SECONDS;
    }

    void end(int now) {
        close(now);
        closeSlow();
    }

    private void close(int now) {
        double lost = now - program.progress() - program.slowedSeconds();
        double seconds = Math.max(0, lost - bookedSeconds);
        bookedSeconds += seconds;
        latest.ifPresent(fault -> {
            if (fault.kind() == Kind.SLOW_NODE) {
                ownSeconds += seconds;
            } else {
                account.losses.add(new Account.Loss(fault.kind(), fault.start(), seconds));
            }
        });
    }

    private void closeSlow() {
        double seconds = ownSeconds + program.slowedSeconds() - slowedSeconds;
        latestSlow.ifPresent(fault -> account.losses.add(new Account.Loss(fault.kind(), fault.start(), seconds)));
        slowedSeconds = program.slowedSeconds();
        ownSeconds = 0;
    }
}
