package dev.fusebox.world.cluster;

import dev.fusebox.lab.sim.world.Hosts;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The world's clock, and the tasks that keep their time on it when {@link IdleTime} is skipped. */
final class Alarms {
    private static final long HARMLESS_LEAD_NANOS = World.nanos(2);

    private final Hosts hosts;
    private final NavigableSet<Alarm> pending =
            new TreeSet<>(Comparator.comparingLong(Alarm::atNanos).thenComparingLong(Alarm::order));
    private long added;
    private long skippedNanos;
    private long stirredNanos;

    private record Alarm(long atNanos, long order, boolean harmless, Runnable task) {}

    Alarms(Hosts hosts) {
        this.hosts = hosts;
    }

    long nowNanos() {
        return hosts.nowNanos() + skippedNanos;
    }

    long skippedNanos() {
        return skippedNanos;
    }

    void add(long nanos, boolean harmless, Runnable task) {
        Alarm alarm = new Alarm(nowNanos() + nanos, added++, harmless, task);
        pending.add(alarm);
        arm(alarm);
    }

    /** Returns when the network must run again: that long before an alarm, or just before a harmless one. */
    long nextNanos(long leadNanos) {
        return pending.stream()
                .mapToLong(alarm -> alarm.atNanos() - (alarm.harmless() ? HARMLESS_LEAD_NANOS : leadNanos))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Records that something happens now. An alarm does so when it rings. */
    void stir() {
        stirredNanos = nowNanos();
    }

    /** Returns for how long nothing has happened. */
    long quietNanos() {
        return nowNanos() - stirredNanos;
    }

    /** Moves the clock on, while the network's stands still. {@link #rearm} must follow before the network runs again. */
    void skip(long nanos) {
        skippedNanos += nanos;
    }

    void rearm() {
        pending.forEach(this::arm);
    }

    private void arm(Alarm alarm) {
        hosts.after(alarm.atNanos() - nowNanos(), () -> {
            if (pending.remove(alarm)) {
                stir();
                alarm.task().run();
            }
        });
    }
}
