package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.EpochAdvertisement;

/** What one member shows another, on its way, with the start of the sender as {@link GroupState#session} names it. */
record InFlightMessage(int session, EpochAdvertisement list) {
    /** Which life of the sender; each restart begins one. */
    int life() {
        return session >> 3;
    }

    /** The boot counter of the sender, which begins anew when its disk is lost. */
    int counter() {
        return session & 7;
    }
}
