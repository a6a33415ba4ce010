package dev.fusebox.lab.qos.conditions;

/** The times at which a sender sends heartbeats. */
@FunctionalInterface
public interface SendSchedule {
    /** Returns the send time that follows {@code lastNanos}, which must increase between calls. */
    long next(long lastNanos);
}
