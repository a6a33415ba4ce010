package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.EpochAdvertisement;
import dev.fusebox.core.fuse.PersistedEpochs;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;

/** What can happen to one member's book of epochs. */
sealed interface FuseTableInput {
    /** The operator says who belongs to that epoch. */
    record RosterReceived(int epoch) implements FuseTableInput {}

    /** The operator deletes the group. */
    record GroupRemoved() implements FuseTableInput {}

    /** A peer shows its epochs. */
    record AdvertisementReceived(MemberId from, Session session, EpochAdvertisement list) implements FuseTableInput {}

    /** A peer's burn arrives. */
    record BurnReceived(MemberId from, int epoch) implements FuseTableInput {}

    /** A signal, a verdict, isolation. */
    record Burn(int epoch) implements FuseTableInput {}

    /** Peers without a word are waited for no longer. */
    record DoubtTimedOut(int epoch) implements FuseTableInput {}

    /** The agent stood still, and noticed. */
    record Stalled(long nonce) implements FuseTableInput {}

    /** The agent starts. */
    record Restarted(PersistedEpochs kept, long nonce) implements FuseTableInput {}

    /** A timer. */
    record TimerFired() implements FuseTableInput {}
}
