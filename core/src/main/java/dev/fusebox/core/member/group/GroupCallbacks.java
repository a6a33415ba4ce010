package dev.fusebox.core.member.group;

import dev.fusebox.core.fuse.FuseEffect;
import dev.fusebox.core.roster.MemberId;
import java.util.List;

/** What a group needs of the member that it belongs to. */
interface GroupCallbacks {
    /** Executes effects of the fuse table. */
    void carryOut(List<FuseEffect> effects, long nowNanos);

    /**
     * Advertises this member's epochs to the peer.
     *
     * @param reply whether the peer must answer with its own list
     * @param nonce identifies the revalidation poll; 0 if there is none
     */
    void advertise(MemberId to, boolean reply, long nonce, long nowNanos);
}
