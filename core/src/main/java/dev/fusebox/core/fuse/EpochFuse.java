package dev.fusebox.core.fuse;

import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.BitSet;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * One epoch of one group, as one member knows it: its fuse, its roster, who has acknowledged it, and whether it is in doubt. Read by
 * anybody, written by its {@link FuseTable} only. Not thread-safe.
 */
public final class EpochFuse {
    private final MemberId self;
    private final boolean kept;
    private final Set<MemberId> left = new TreeSet<>();

    /** By the numbers of the roster in force. */
    private BitSet acknowledged = new BitSet();

    private BitSet awaited = new BitSet();
    private Roster roster;
    private FuseState state;
    private Optional<Cause> cause;
    private RevalidationPoll doubt = RevalidationPoll.NONE;

    /** A fuse goes from forming to intact to burnt, or from forming to burnt, and never back. */
    EpochFuse(MemberId self, Roster roster, FuseState state, Optional<Cause> cause, boolean kept) {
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

    EpochFuse copy(UnaryOperator<Cause> causes) {
        EpochFuse copy = new EpochFuse(self, roster, state, cause.map(causes), kept);
        copy.acknowledged = (BitSet) acknowledged.clone();
        copy.awaited = (BitSet) awaited.clone();
        copy.left.addAll(left);
        copy.doubt = doubt;
        return copy;
    }

    // ---- what is read ----

    public GroupEpoch groupEpoch() {
        return roster.groupEpoch();
    }

    public FuseState state() {
        return state;
    }

    /** Whether it is burnt, for ever. */
    public boolean isBurnt() {
        return state == FuseState.BURNT;
    }

    /** Present when burnt. */
    public Optional<Cause> cause() {
        return cause;
    }

    /** The roster in force. */
    public Roster roster() {
        return roster;
    }

    /** Whether this epoch was known to an earlier session. */
    public boolean persisted() {
        return kept;
    }

    /** Whether peers are being asked if this epoch still holds. */
    public boolean inDoubt() {
        return doubt.open();
    }

    /** The question that they are asked. */
    public RevalidationPoll doubt() {
        return doubt;
    }

    /** Whether that member stands in the roster. */
    public boolean contains(MemberId member) {
        return roster.contains(member);
    }

    /** Whether that member has acknowledged the epoch; nobody has, once it is burnt. */
    public boolean hasAcknowledged(MemberId member) {
        return contains(member) && acknowledged.get(roster.numberOf(member));
    }

    /** Whether that member left as planned. */
    public boolean hasLeft(MemberId member) {
        return left.contains(member);
    }

    /** Whether anybody in the roster has. */
    public boolean anyMemberLeft() {
        return !left.isEmpty();
    }

    /** Whether all who must acknowledge before the fuse is intact have done so: the members of the first revision. */
    public boolean complete() {
        return awaited.isEmpty();
    }

    // ---- what its book writes ----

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

    /** Whether that is news. */
    boolean leave(MemberId member) {
        if (!contains(member)) {
            return false;
        }
        awaited.clear(roster.numberOf(member));
        return left.add(member);
    }

    /** Whether it had left. */
    boolean comeBack(MemberId member) {
        return left.remove(member);
    }

    /** Everyone is there and nothing is in doubt: intact, if it was forming. */
    boolean form() {
        boolean forms = !inDoubt() && state == FuseState.FORMING && complete();
        state = forms ? FuseState.INTACT : state;
        return forms;
    }

    /** Without a fate only what never formed burns. What only matters to the living is forgotten. */
    boolean burn(Cause why) {
        boolean matters = roster.fate() != Fate.NONE || why.kind() == Cause.Kind.NOT_FORMED;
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
