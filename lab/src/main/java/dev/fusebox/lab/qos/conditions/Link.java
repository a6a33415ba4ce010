package dev.fusebox.lab.qos.conditions;

/** A datagram link that decides loss and delay per message. Send times must not decrease between calls. */
public interface Link {
    /** The arrival time of a lost message. */
    long LOST = -1;

    /** Returns whether a message sent now is lost. Call once per message. */
    boolean loses(long sentNanos);

    /** Returns how long a message takes that is sent now and not lost. */
    long delayNanos(long sentNanos);

    /** Returns when a message sent now arrives, or {@link #LOST}. */
    default long arrives(long sentNanos) {
        return loses(sentNanos) ? LOST : sentNanos + delayNanos(sentNanos);
    }
}
