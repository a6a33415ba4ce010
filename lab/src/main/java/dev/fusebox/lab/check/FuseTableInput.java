package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.EpochAdvertisement;
import dev.fusebox.core.fuse.PersistedEpochs;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;

/** An input to one member's fuse table. */
sealed interface FuseTableInput {
    /** The operator sends the roster of an epoch. */
    record RosterReceived(int epoch) implements FuseTableInput {}

    /** The operator deletes the group. */
    record GroupRemoved() implements FuseTableInput {}

    /** A peer advertises its epochs. */
    record AdvertisementReceived(MemberId from, Session session, EpochAdvertisement list) implements FuseTableInput {}

    /** A peer's burn arrives. */
    record BurnReceived(MemberId from, int epoch) implements FuseTableInput {}

    /** The member burns the epoch because of a signal, a verdict or its own isolation. */
    record Burn(int epoch) implements FuseTableInput {}

    /** The member stops waiting for peers that have not answered. */
    record DoubtTimedOut(int epoch) implements FuseTableInput {}

    /** The agent notices that it was stalled. */
    record Stalled(long nonce) implements FuseTableInput {}

    /** The agent starts. */
    record Restarted(PersistedEpochs kept, long nonce) implements FuseTableInput {}

    /** A timer fires. */
    record TimerFired() implements FuseTableInput {}
}
