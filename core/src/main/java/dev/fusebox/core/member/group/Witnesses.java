package dev.fusebox.core.member.group;

import dev.fusebox.core.member.LastAnswer;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.message.Message.WitnessAnswer;
import dev.fusebox.core.message.Message.WitnessRequest;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.time.Nanos;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Confirms contacts between the members of one epoch, for the hard lease; see docs/develop/fence.md. A member has had
 * contact when half of its witnesses have answered, so the last answers of more than half of them bound that time.
 * Times are those of the monotonic clock, because a stall of the loop does not stop a command. Not thread-safe.
 */
public final class Witnesses {
    /** A former member is forgotten after this long. */
    private static final long KEPT_NANOS = Nanos.ofMillis(600_000);

    private final MembershipView members;
    private final PeerConnections peers;
    /** When the newest request was sent that each witness has answered. */
    private final Map<MemberId, Long> confirmedNanos = new HashMap<>();

    private final Map<MemberId, LastAnswer> given = new TreeMap<>();
    private long askedNanos = Long.MIN_VALUE;
    private long contactNanos = Long.MIN_VALUE;

    Witnesses(MembershipView members, PeerConnections peers) {
        this.members = members;
        this.peers = peers;
    }

    /** Sends a request to each witness. One that has left counts as if it answered, because its agent may have ended. */
    public void ask(int heldMilliseconds, long atNanos) {
        if (members.isBurnt()) {
            return;
        }
        askedNanos = atNanos;
        Set<MemberId> witnesses = members.witnesses();
        Roster roster = members.roster();
        WitnessRequest request =
                new WitnessRequest(roster.groupEpoch(), atNanos, roster.revision(), witnesses.size(), heldMilliseconds);
        confirmedNanos.keySet().retainAll(witnesses);
        for (MemberId witness : witnesses) {
            if (members.hasLeft(witness)) {
                confirmedNanos.put(witness, atNanos);
            } else {
                peers.send(witness, request);
            }
        }
        count(atNanos);
    }

    public void onRequest(MemberId from, WitnessRequest request, long atNanos) {
        if (answers(from)) {
            if (given.put(from, new LastAnswer(from, request, atNanos)) == null) {
                given.values().removeIf(old -> atNanos - old.atNanos() > KEPT_NANOS);
            }
            peers.send(from, new WitnessAnswer(request.groupEpoch(), request.sentNanos()));
        }
    }

    public void onAnswer(MemberId from, WitnessAnswer answer) {
        if (!members.isBurnt() && members.witnesses().contains(from) && answer.sentNanos() <= askedNanos) {
            confirmedNanos.merge(from, answer.sentNanos(), Math::max);
            count(answer.sentNanos());
        }
    }

    /** Returns when the last confirmed request was sent; {@link Long#MIN_VALUE} if there is none. */
    public long contactNanos() {
        return contactNanos;
    }

    /** Returns the answers that no further one follows. A witness that has left bounds nothing. */
    public List<LastAnswer> lastAnswers() {
        return given.isEmpty() || members.leftBeforeBurn()
                ? List.of()
                : given.values().stream()
                        .filter(last -> !answers(last.member()))
                        .toList();
    }

    private boolean answers(MemberId member) {
        return !members.isBurnt() && members.contains(member);
    }

    private void count(long sentNanos) {
        int answers = 0;
        for (MemberId witness : members.witnesses()) {
            answers += confirmedNanos.getOrDefault(witness, Long.MIN_VALUE) >= sentNanos ? 1 : 0;
        }
        if (2 * answers >= members.witnesses().size()) {
            contactNanos = Math.max(contactNanos, sentNanos);
        }
    }
}
