package dev.fusebox.lab.qos.conditions;

import dev.fusebox.lab.sim.network.DirectionFault;

/** A datagram link that decides loss and delay per message. Ask once per message, in time order. */
public interface Link extends DirectionFault {
    /** The arrival time of a lost message. */
    long LOST = -1;

    /** Returns when a message sent now arrives, or {@link #LOST}. */
    default long arrives(long sentNanos) {
        return loses(sentNanos) ? LOST : sentNanos + delayNanos(sentNanos);
    }
}
