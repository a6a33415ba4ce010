package dev.fusebox.core.fuse;

import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;

/**
 * An action requested by a {@link FuseTable}. Effects run one at a time, in order. {@link Persist} is durable before
 * the next effect begins, so no notification is sent and no {@code signal} returns before the state is on disk.
 */
public sealed interface FuseEffect {
    /** Write this state to disk, replacing the previous state. */
    record Persist(PersistedEpochs kept) implements FuseEffect {}

    /** This roster is now current. The first roster of an epoch replaces all earlier state of the group. */
    record RosterApplied(Roster roster, boolean firstOfEpoch) implements FuseEffect {}

    /** The group was deleted, or this member was removed from it. Not a failure. */
    record Retired(GroupEpoch groupEpoch, String reason) implements FuseEffect {}

    /** Announce that this member acknowledges the roster. */
    record NotifyAcknowledged(GroupEpoch groupEpoch, long revision) implements FuseEffect {}

    /** The peer validly advertised a current epoch, which counts as its acknowledgement. */
    record PeerAcknowledged(MemberId peer, AdvertisedEpoch epoch) implements FuseEffect {}

    /** Announce that the fuse is intact. */
    record NotifyIntact(GroupEpoch groupEpoch, long revision) implements FuseEffect {}

    /** Notify the local application that the fuse burnt; at most once per epoch. */
    record NotifyBurnt(GroupEpoch groupEpoch, BurnCause cause) implements FuseEffect {}

    /** Forward the burn reliably to this member's peers in the epoch; at most once per epoch. */
    record ForwardBurn(GroupEpoch groupEpoch, BurnCause cause) implements FuseEffect {}

    /** Send the burn reliably to a peer that still advertises the epoch, unless the burn is already in flight. */
    record Answer(MemberId to, GroupEpoch groupEpoch, BurnCause cause) implements FuseEffect {}

    /** Advertise this member's epochs to its peers in the given epoch, and request theirs. */
    record AdvertiseToAll(GroupEpoch groupEpoch) implements FuseEffect {}

    /** Advertise these epochs to the peer. */
    record Advertise(MemberId to, EpochAdvertisement list) implements FuseEffect {}

    /** The input was rejected and changed nothing. */
    record Refused(Reason reason) implements FuseEffect {
        /** Why an input was rejected. */
        public enum Reason {
            /** The roster is not newer than the current one. */
            STALE,
            /** The epoch is not the current one, or is burnt. */
            WRONG_EPOCH,
            /** This member is not in the group. */
            UNKNOWN_GROUP,
            /** The sender is not a member of the group. */
            STRANGER
        }
    }
}
