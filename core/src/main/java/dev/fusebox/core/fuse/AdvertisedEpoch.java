package dev.fusebox.core.fuse;

import dev.fusebox.core.roster.GroupEpoch;
import java.util.List;

/**
 * One entry of an advertisement: an epoch that the sender has acknowledged, shares with the receiver, and has not
 * burnt.
 *
 * @param kept whether the sender restored the epoch from the persisted state of an earlier session
 * @param acknowledged the members that acknowledged, as far as the sender knows: bit {@code i} of word {@code w} is the
 *     {@code 64 w + i}-th member of that revision in the order of ids. May be empty
 */
public record AdvertisedEpoch(GroupEpoch groupEpoch, long revision, boolean kept, List<Long> acknowledged) {
    public AdvertisedEpoch {
        acknowledged = List.copyOf(acknowledged);
    }

    /** Returns a copy with the given acknowledgement bits. */
    public AdvertisedEpoch acknowledgedBy(List<Long> members) {
        return new AdvertisedEpoch(groupEpoch, revision, kept, members);
    }

    /** Creates an entry without acknowledgement bits. */
    public AdvertisedEpoch(GroupEpoch groupEpoch, long revision, boolean kept) {
        this(groupEpoch, revision, kept, List.of());
    }
}
