package dev.fusebox.core.fuse;

import java.util.List;

/**
 * The list of epochs that a member sends to a peer.
 *
 * @param epochs at most {@value FuseTable#MAX_SHOWN}, sorted
 * @param reply whether the receiver must answer with its own list
 * @param unsure the sender is revalidating after a stall or restart, so this list alone confirms nothing
 * @param nonce chosen by the requester and echoed in the answer; 0 outside revalidation
 */
public record EpochAdvertisement(List<AdvertisedEpoch> epochs, boolean reply, boolean unsure, long nonce) {
    public EpochAdvertisement {
        epochs = List.copyOf(epochs);
    }
}
