package dev.fusebox.world.cluster;

import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Runs blocking code in virtual time. Its thread and the simulator's take turns, so a run stays deterministic. */
final class Coroutine {
    private final SimProcess process;
    private final Semaphore ownTurn = new Semaphore(0);
    private final Semaphore simulatorsTurn = new Semaphore(0);
    private Optional<Throwable> failure = Optional.empty();
    private boolean started;
    private boolean running;

    /** Unwinds the code of a process that has ended. */
    private static final class Ended extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    Coroutine(SimProcess process) {
        this.process = process;
    }

    void start(Runnable code) {
        started = true;
        Thread.ofVirtual().start(() -> {
            ownTurn.acquireUninterruptibly();
            try {
                code.run();
            } catch (RuntimeException | AssertionError thrown) {
                failure = Optional.of(thrown).filter(t -> !(t instanceof Ended));
            } finally {
                started = false;
                simulatorsTurn.release();
            }
        });
        process.after(0, this::resume);
    }

    /** Returns whether the caller is the blocking code. */
    boolean isRunning() {
        return running;
    }

    /** Blocks the code for that long, or longer if its process is frozen. */
    void sleep(double seconds) {
        if (!process.hasEnded()) {
            process.after(World.nanos(seconds), this::resume);
            simulatorsTurn.release();
            ownTurn.acquireUninterruptibly();
        }
        if (process.hasEnded()) {
            throw new Ended();
        }
    }

    /** Lets the code run until it sleeps or returns. After the end of the process, this ends the thread. */
    void resume() {
        if (started && !running) {
            running = true;
            ownTurn.release();
            simulatorsTurn.acquireUninterruptibly();
            running = false;
            failure.ifPresent(thrown -> {
                throw new AssertionError("a job threw", thrown);
            });
        }
    }
}
