package dev.fusebox.load.measure;

import dev.fusebox.harness.command.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A group of eight that restarts again and again, to show how late the operator serves it. */
public record SmallGroup(PacedJob job) {
    public static final int MEMBERS = 8;

    /** No multiple of the hub's intervals, so that the restarts meet all its phases. */
    private static final Duration PAUSE = Duration.ofMillis(2_130);

    void start() {
        job.start(PacedJob.CONTROLLER_GAP);
    }

    /** Restarts the group while the work runs, and returns how long each restart took. */
    List<Duration> restartsDuring(Runnable work) {
        CompletableFuture<Void> running = CompletableFuture.runAsync(work, Thread::startVirtualThread);
        List<Duration> times = restartsUntil(running::isDone);
        PacedJob.await(running);
        return times;
    }

    private List<Duration> restartsUntil(BooleanSupplier done) {
        List<Duration> times = new ArrayList<>();
        do {
            times.add(job.restart());
            Pause.sleep(PAUSE);
        } while (!done.getAsBoolean());
        return times;
    }

    /** Restarts the group that often, and returns how long each restart took. */
    List<Duration> restarts(int count) {
        List<Duration> times = new ArrayList<>();
        while (times.size() < count) {
            times.addAll(restartsUntil(() -> true));
        }
        return times;
    }
}
