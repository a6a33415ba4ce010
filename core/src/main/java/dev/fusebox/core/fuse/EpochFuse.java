package dev.fusebox.core.fuse;

import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * One member's state for one epoch of one group: fuse state, roster, acknowledgements, and whether the epoch is in
 * doubt (being revalidated). Only the owning {@link FuseTable} modifies it. Not thread-safe.
 */
public final class EpochFuse {
    private final MemberId self;
    private final boolean kept;
    private final Set<MemberId> left = new HashSet<>();

    /** Indexed by member number in the current roster. */
    private BitSet acknowledged = new BitSet();

    private BitSet awaited = new BitSet();
    private Roster roster;
    private FuseState state;
    private Optional<BurnCause> cause;
    private RevalidationPoll doubt = RevalidationPoll.NONE;

    /** Creates a fuse. Its state goes from forming to intact to burnt, or from forming to burnt, and never back. */
    EpochFuse(MemberId self, Roster roster, FuseState state, Optional<BurnCause> cause, boolean kept) {
        this.self = self;
        this.kept = kept;
        this.roster = roster;
        this.state = state;
        this.cause = cause;
        if (!isBurnt() && contains(self)) {
            acknowledged.set(roster.numberOf(self));
        }
        awaitFounders();
    }

    EpochFuse copy(UnaryOperator<BurnCause> causes) {
        EpochFuse copy = new EpochFuse(self, roster, state, cause.map(causes), kept);
        copy.acknowledged = (BitSet) acknowledged.clone();
        copy.awaited = (BitSet) awaited.clone();
        copy.left.addAll(left);
        copy.doubt = doubt;
        return copy;
    }

    // ---- queries ----

    public GroupEpoch groupEpoch() {
        return roster.groupEpoch();
    }

    public FuseState state() {
        return state;
    }

    /** Returns whether the fuse is burnt, which is final. */
    public boolean isBurnt() {
        return state == FuseState.BURNT;
    }

    /** Returns the cause of the burn; empty if the fuse is not burnt. */
    public Optional<BurnCause> cause() {
        return cause;
    }

    /** Returns the current roster. */
    public Roster roster() {
        return roster;
    }

    /** Returns whether this epoch was restored from an earlier session. */
    public boolean persisted() {
        return kept;
    }

    /** Returns whether this epoch is being revalidated with peers. */
    public boolean inDoubt() {
        return doubt.open();
    }

    /** Returns the state of the revalidation. */
    public RevalidationPoll doubt() {
        return doubt;
    }

    /** Returns whether the member is in the roster. */
    public boolean contains(MemberId member) {
        return roster.contains(member);
    }

    /** Returns whether the member has acknowledged the epoch; always false after a burn. */
    public boolean hasAcknowledged(MemberId member) {
        return contains(member) && acknowledged.get(roster.numberOf(member));
    }

    /** Returns whether that member left as planned. */
    public boolean hasLeft(MemberId member) {
        return left.contains(member);
    }

    /** Returns whether any member of the roster left as planned. */
    public boolean anyMemberLeft() {
        return !left.isEmpty();
    }

    /** Returns whether all members of the first revision have acknowledged or left, so that the fuse can form. */
    public boolean complete() {
        return awaited.isEmpty();
    }

    // ---- updates, called by FuseTable ----

    void revise(Roster newer) {
        BitSet before = acknowledged;
        acknowledged = new BitSet(newer.size());
        for (int number = before.nextSetBit(0); number >= 0; number = before.nextSetBit(number + 1)) {
            int now = newer.numberOf(roster.byNumber(number).id());
            if (now != Roster.NOT_FOUND) {
                acknowledged.set(now);
            }
        }
        roster = newer;
        left.removeIf(member -> !newer.contains(member));
        awaitFounders();
    }

    private void awaitFounders() {
        awaited = new BitSet(roster.size());
        for (int number = 0; number < roster.size() && !isBurnt(); number++) {
            RosterMember member = roster.byNumber(number);
            if (member.isFounder() && !acknowledged.get(number) && !left.contains(member.id())) {
                awaited.set(number);
            }
        }
    }

    void acknowledge(MemberId member) {
        int number = roster.numberOf(member);
        if (number != Roster.NOT_FOUND && !isBurnt()) {
            acknowledged.set(number);
            awaited.clear(number);
        }
    }

    /** Records a leave. Returns whether the member is in the roster and had not left before. */
    boolean leave(MemberId member) {
        if (!contains(member)) {
            return false;
        }
        awaited.clear(roster.numberOf(member));
        return left.add(member);
    }

    /** Cancels a leave. Returns whether the member had left. */
    boolean comeBack(MemberId member) {
        return left.remove(member);
    }

    /** Makes a forming fuse intact if it is complete and not in doubt. Returns whether the state changed. */
    boolean form() {
        boolean forms = !inDoubt() && state == FuseState.FORMING && complete();
        state = forms ? FuseState.INTACT : state;
        return forms;
    }

    /**
     * Burns the fuse and discards acknowledgements and revalidation. With {@link Fate#NONE}, only a failure to form
     * burns. Returns whether the state changed.
     */
    boolean burn(BurnCause why) {
        boolean matters = roster.fate() != Fate.NONE || why.kind() == BurnCause.Kind.NOT_FORMED;
        boolean burns = matters && !isBurnt();
        if (burns) {
            state = FuseState.BURNT;
            cause = Optional.of(why);
            doubt = RevalidationPoll.NONE;
            forgetAcknowledgements();
        }
        return burns;
    }

    private void forgetAcknowledgements() {
        acknowledged.clear();
        awaited.clear();
    }

    void doubt(long nonce) {
        doubt = RevalidationPoll.begun(nonce);
    }

    void confirmed(MemberId peer, boolean unsureItself, long nonce) {
        doubt = doubt.confirmed(peer, unsureItself, nonce);
    }

    void settle(Collection<MemberId> askable, boolean timedOut) {
        doubt = doubt.settled(askable, timedOut);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EpochFuse fuse
                && state == fuse.state
                && cause.equals(fuse.cause)
                && kept == fuse.kept
                && acknowledged.equals(fuse.acknowledged)
                && left.equals(fuse.left)
                && doubt.equals(fuse.doubt)
                && roster.equals(fuse.roster);
    }

    @Override
    public int hashCode() {
        return Objects.hash(state, cause, kept, acknowledged, left, doubt, roster.groupEpoch(), roster.revision());
    }
}
