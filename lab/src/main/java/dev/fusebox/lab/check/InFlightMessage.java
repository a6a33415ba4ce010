package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.EpochAdvertisement;

/** An advertisement in flight, with the sender's session as encoded by {@link GroupState#session}. */
record InFlightMessage(int session, EpochAdvertisement list) {
    /** Returns how often the sender had started when it sent this message. */
    int life() {
        return session >> 3;
    }

    /** Returns the sender's boot counter, which restarts at 1 when the persisted state is lost. */
    int counter() {
        return session & 7;
    }
}
