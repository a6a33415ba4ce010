package dev.fusebox.core.fuse;

import dev.fusebox.core.roster.MemberId;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/**
 * A poll that asks peers whether an epoch is still valid, after a stall or restart in which this member may have missed
 * a burn. One confirmation is enough from a peer that is not revalidating itself. Otherwise all peers must confirm, or,
 * after a timeout, all that answer. Without that timeout, if all members stalled and one never came back, the rest
 * would wait for ever and never detect the failure.
 *
 * @param open whether the poll is in progress
 * @param nonce identifies the latest request, so that answers already in flight do not count
 * @param equallyUnsure peers that confirmed the epoch while revalidating themselves
 */
public record RevalidationPoll(boolean open, long nonce, Set<MemberId> equallyUnsure) {
    /** The state before the first poll. */
    public static final RevalidationPoll NONE = new RevalidationPoll(false, 0, Set.of());

    public RevalidationPoll {
        equallyUnsure = Set.copyOf(equallyUnsure);
    }

    /** Starts a new poll. Answers to earlier polls no longer count. */
    public static RevalidationPoll begun(long nonce) {
        return new RevalidationPoll(true, nonce, Set.of());
    }

    /** Returns the poll after a peer's answer that contains the epoch. */
    public RevalidationPoll confirmed(MemberId peer, boolean unsureItself, long answeredNonce) {
        if (!open || answeredNonce != nonce) {
            return this;
        }
        if (!unsureItself) {
            return closed();
        }
        Set<MemberId> unsure = new TreeSet<>(equallyUnsure);
        unsure.add(peer);
        return new RevalidationPoll(true, nonce, unsure);
    }

    /**
     * Closes the poll if all given peers are equally unsure, or if there are none to ask.
     *
     * @param timedOut whether to stop waiting for silent peers, provided that at least one peer answered
     */
    public RevalidationPoll settled(Collection<MemberId> peers, boolean timedOut) {
        boolean enough = equallyUnsure.containsAll(peers) || (timedOut && !equallyUnsure.isEmpty());
        return open && enough ? closed() : this;
    }

    /** Returns this poll, closed. */
    public RevalidationPoll closed() {
        return new RevalidationPoll(false, nonce, Set.of());
    }
}
