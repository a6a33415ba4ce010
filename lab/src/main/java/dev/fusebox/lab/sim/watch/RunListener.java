package dev.fusebox.lab.sim.watch;

import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.scenario.Fault;

/** Receives the events of a run in order. Members are indexes; times are simulated nanoseconds from the start. */
public interface RunListener {
    /** Called when the operator publishes a roster. */
    default void rosterMade(long atNanos, Roster roster) {}

    /** Called when a member's process starts. */
    default void started(long atNanos, int member, Session session) {}

    /** Called when a member's process ends. */
    default void stopped(long atNanos, int member) {}

    /** Called when a frozen member resumes. */
    default void resumed(long atNanos, int member) {}

    /** Called when a fault begins; only once for a fault that toggles. */
    default void faultBegan(long atNanos, Fault fault) {}

    /** Called when a lasting fault ends. */
    default void faultEnded(long atNanos, Fault fault) {}

    /** Called when a member notifies its application. */
    default void onNotice(long atNanos, int member, Session session, Notice notice) {}

    /** Called with a sample of a member's view of its group. */
    default void viewed(long atNanos, int member, Session session, GroupView view) {}

    /** Called at the end of the run. */
    default void onEnd(long atNanos) {}

    /** A listener that also receives every message, which slows the run down. */
    interface OfMessages extends RunListener {
        /** Called when a member sends a message on a stream, whether or not the message arrives. */
        void sent(long atNanos, int from, int to, Session session, Message message);

        /** Called when a member reads a message from a stream. */
        default void received(long atNanos, int member, int from, Message message) {}

        /** Called when an input is queued at a member, with the new length of the queue. */
        default void waiting(long atNanos, int member, int inputs) {}

        /** Called when a member wakes up. Several inputs at the same instant count as one wake-up. */
        default void woke(long atNanos, int member) {}
    }
}
