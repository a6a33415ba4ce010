package dev.fusebox.core.member.group;

import dev.fusebox.core.member.RollCallResult;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.message.Message.Roll;
import dev.fusebox.core.message.OutageStance;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.time.Nanos;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds out whether any member of an epoch has told an operator of its end; see docs/develop/fence.md, "A burn that no
 * operator has heard of". Each member asks its contacts, and they answer with all that they know, so it needs no stream
 * to the other members. Times are those of the monotonic clock. Not thread-safe.
 */
public final class RollCall {
    private static final long NEVER = Long.MIN_VALUE;

    private final MemberId self;
    private final MembershipView members;
    private final PeerConnections peers;

    /** The revision whose members the arrays follow, by their numbers; 0 before the first call. */
    private long revision;

    private OutageStance[] stances = {};

    /** When each member had last not told an operator. */
    private long[] untoldNanos = {};

    private boolean answers;
    private long answeredNanos = NEVER;
    private long askedNanos = NEVER;
    private boolean awaitsEchoOfEnd;

    RollCall(MemberId self, MembershipView members, PeerConnections peers) {
        this.self = self;
        this.members = members;
        this.peers = peers;
    }

    /** Asks the contacts. This member answers for itself from now on, until {@link #stopAnswering}. */
    public void call(OutageStance own, long atNanos) {
        followRoster();
        raise(number(self), own);
        answers = true;
        askedNanos = atNanos;
        awaitsEchoOfEnd = own == OutageStance.GONE;
        Roll roll = roll(false, atNanos, atNanos);
        members.contacts().forEach(contact -> peers.send(contact, roll));
    }

    /** Call this before an operator can learn of the burn. */
    public void stopAnswering() {
        answers = false;
    }

    /** Takes a contact's question or answer. */
    public void onRoll(MemberId from, Roll roll, long atNanos) {
        Roster roster = members.roster();
        if (roll.revision() != roster.revision()
                || roll.entries().size() != roster.members().size()
                || !members.contains(from)
                || (roll.answer() && roll.sentNanos() > askedNanos)) {
            return;
        }
        followRoster();
        int own = number(self);
        for (int number = 0; number < stances.length; number++) {
            Roll.Entry entry = roll.entries().get(number);
            if (number == own) {
                awaitsEchoOfEnd &= entry.stance() != OutageStance.GONE;
                continue;
            }
            raise(number, entry.stance());
            // An answer follows its question, so an age that counts back from the question errs on the safe side.
            if (roll.answer() && entry.ageMilliseconds() != Roll.Entry.NEVER) {
                untoldNanos[number] =
                        Math.max(untoldNanos[number], roll.sentNanos() - Nanos.ofMillis(entry.ageMilliseconds()));
            }
        }
        if (!roll.answer()) {
            peers.send(from, roll(true, roll.sentNanos(), atNanos));
        }
    }

    public RollCallResult result() {
        if (revision != members.roster().revision()) {
            return RollCallResult.NONE;
        }
        return new RollCallResult(
                IntStream.range(0, stances.length)
                        .filter(number -> stances[number] != OutageStance.GONE)
                        .mapToLong(number -> untoldNanos[number])
                        .min()
                        .orElse(NEVER),
                Arrays.stream(stances).noneMatch(stance -> stance == OutageStance.WAITS));
    }

    /** Returns when this member last answered for itself; {@link Long#MIN_VALUE} if it never has. */
    long answeredNanos() {
        return answeredNanos;
    }

    /** Returns whether this member is gone, and no contact is known to have heard that. */
    public boolean awaitsEchoOfEnd() {
        return awaitsEchoOfEnd;
    }

    private Roll roll(boolean answer, long sentNanos, long atNanos) {
        if (answers && members.isBurnt()) {
            answeredNanos = atNanos;
            untoldNanos[number(self)] = atNanos;
        }
        List<Roll.Entry> entries = IntStream.range(0, stances.length)
                .mapToObj(number -> new Roll.Entry(stances[number], age(untoldNanos[number], atNanos)))
                .toList();
        return new Roll(members.roster().groupEpoch(), revision, answer, sentNanos, entries);
    }

    /** An age is rounded up, so that passing it on never makes it newer. */
    private static int age(long sinceNanos, long atNanos) {
        return sinceNanos == NEVER
                ? Roll.Entry.NEVER
                : Math.clamp(Nanos.toMillis(atNanos - sinceNanos) + 1, 0, Roll.Entry.NEVER);
    }

    private void raise(int number, OutageStance stance) {
        if (stance.compareTo(stances[number]) > 0) {
            stances[number] = stance;
        }
    }

    private int number(MemberId member) {
        return members.roster().numberOf(member);
    }

    private void followRoster() {
        Roster roster = members.roster();
        if (revision != roster.revision()) {
            revision = roster.revision();
            stances = new OutageStance[roster.members().size()];
            untoldNanos = new long[stances.length];
            Arrays.fill(stances, OutageStance.WAITS);
            Arrays.fill(untoldNanos, NEVER);
        }
    }
}
