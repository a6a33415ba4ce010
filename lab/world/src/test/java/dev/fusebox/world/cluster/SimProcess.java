package dev.fusebox.world.cluster;

import dev.fusebox.agent.loop.DelayScheduler;
import java.util.ArrayList;
import java.util.List;

/** The timers of one process. They wait while it is frozen, and end with it. */
public final class SimProcess implements DelayScheduler {
    private final World world;
    private long clockOffsetNanos;
    private final List<Runnable> overdue = new ArrayList<>();
    private boolean ended;
    private boolean frozen;

    private final class Timer implements Runnable {
        private final Runnable action;
        private boolean cancelled;

        Timer(Runnable action) {
            this.action = action;
        }

        @Override
        public void run() {
            if (ended || cancelled) {
                return;
            }
            if (frozen) {
                overdue.add(this);
            } else {
                action.run();
            }
        }
    }

    SimProcess(World world) {
        this.world = world;
        this.clockOffsetNanos = world.random.nextLong(World.nanos(1_000));
    }

    long nowNanos() {
        return world.hosts.nowNanos() + clockOffsetNanos;
    }

    @Override
    public Runnable after(long nanos, Runnable action) {
        Timer timer = new Timer(action);
        world.hosts.after(nanos, timer);
        return () -> timer.cancelled = true;
    }

    /** Runs the action after that time, which includes skipped time. */
    void afterSeconds(double seconds, Runnable action) {
        world.after(seconds, new Timer(action));
    }

    /** Moves the monotonic clock on. The timers keep their delays. */
    void jump(long nanos) {
        clockOffsetNanos += nanos;
    }

    boolean runs() {
        return !ended && !frozen;
    }

    boolean hasEnded() {
        return ended;
    }

    void setFrozen(boolean now) {
        frozen = now;
        overdue.forEach(timer -> world.hosts.after(0, timer));
        overdue.clear();
    }

    void end() {
        ended = true;
    }
}
