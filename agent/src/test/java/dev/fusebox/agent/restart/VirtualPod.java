package dev.fusebox.agent.restart;

import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.OrderResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/** A pod in virtual time. Records the actions on it, and keeps its boot clock in files. */
final class VirtualPod implements RestartController.Pod {
    final List<String> happened = new ArrayList<>();
    boolean flushed = true;
    private final Path clocks;
    private long nowNanos = Nanos.ofMillis(1_000);
    private final PriorityQueue<Due> due = new PriorityQueue<>(Comparator.comparingLong(Due::atNanos));

    private record Due(long atNanos, Runnable action) {}

    VirtualPod(Path clocks) {
        this.clocks = clocks;
        tick();
    }

    RestartStore store(Optional<Path> folder) {
        return new RestartStore(folder, new BootClock(clocks.resolve("boot_id"), clocks.resolve("uptime"))::now);
    }

    /** Advances time, and runs the tasks that are due. */
    void run(long milliseconds) {
        long end = nowNanos + Nanos.ofMillis(milliseconds);
        while (!due.isEmpty() && due.peek().atNanos <= end) {
            Due next = due.remove();
            nowNanos = Math.max(nowNanos, next.atNanos);
            tick();
            next.action.run();
        }
        nowNanos = end;
        tick();
    }

    /** Simulates the exit of the process, which drops its pending tasks. */
    void processEnds() {
        due.clear();
        happened.clear();
    }

    private void tick() {
        try {
            Files.writeString(clocks.resolve("boot_id"), "boot-1");
            Files.writeString(
                    clocks.resolve("uptime"),
                    "%d.%03d 0.00".formatted(nowNanos / 1_000_000_000L, nowNanos / 1_000_000L % 1_000));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public long nowNanos() {
        return nowNanos;
    }

    @Override
    public void after(long nanos, Runnable action) {
        due.add(new Due(nowNanos + nanos, action));
    }

    @Override
    public void announceLeave() {
        happened.add("leave");
    }

    @Override
    public boolean isFlushed() {
        return flushed;
    }

    @Override
    public void answer(OrderResult result) {
        happened.add(result.getOutcome() + " " + result.getId());
    }

    @Override
    public void end() {
        happened.add("end");
        processEndsHere();
    }

    private void processEndsHere() {
        due.clear();
    }
}
