package dev.fusebox.core.member.group;

import dev.fusebox.core.member.LastAnswer;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.message.Message.WitnessAnswer;
import dev.fusebox.core.message.Message.WitnessRequest;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private final RollCall rollCall;
    /** When the newest request was sent that each witness has answered. */
    private final Map<MemberId, Long> confirmedNanos = new HashMap<>();

    private final Map<MemberId, LastAnswer> given = new TreeMap<>();

    /** The members whose leave is final, so that their agents may have ended. */
    private final Set<MemberId> resigned = new HashSet<>();

    private final boolean restored;
    private Role role = Role.WORKS;
    private Optional<WitnessRequest> latest = Optional.empty();
    private long contactNanos = Long.MIN_VALUE;

    /** The most that a peer can know of this member's leaves without knowing of the burn. */
    private enum Role {
        WORKS,
        FINISHED,
        RESIGNED
    }

    Witnesses(MembershipView members, PeerConnections peers, RollCall rollCall, boolean restored) {
        this.rollCall = rollCall;
        this.restored = restored;
        this.members = members;
        this.peers = peers;
    }

    /** Sends a request to each witness. One that has resigned counts as if it answered. */
    public void ask(int heldMilliseconds, long atNanos) {
        if (members.isBurnt()) {
            return;
        }

        Set<MemberId> witnesses = members.witnesses();
        Roster roster = members.roster();
        WitnessRequest request =
                new WitnessRequest(roster.groupEpoch(), atNanos, roster.revision(), witnesses.size(), heldMilliseconds);
        latest = Optional.of(request);
        confirmedNanos.keySet().retainAll(witnesses);
        for (MemberId witness : witnesses) {
            if (members.hasLeft(witness) && resigned.contains(witness)) {
                confirmedNanos.put(witness, atNanos);
            } else {
                peers.send(witness, request);
            }
        }
        count(atNanos);
    }

    /** Repeats the request to a witness that may have lacked the epoch, because the command's start waits for it. */
    void onAdvertised(MemberId peer) {
        latest.filter(request ->
                        contactNanos == Long.MIN_VALUE && members.witnesses().contains(peer))
                .ifPresent(request -> peers.send(peer, request));
    }

    void onLeave(MemberId member, boolean staysWitness) {
        if (staysWitness) {
            resigned.remove(member);
        } else if (members.contains(member)) {
            resigned.add(member);
        }
    }

    boolean hasResigned(MemberId member) {
        return resigned.contains(member);
    }

    void onOwnLeave(boolean staysWitness) {
        if (!members.isBurnt() && role != Role.RESIGNED) {
            role = staysWitness ? Role.FINISHED : Role.RESIGNED;
        }
    }

    void revised() {
        resigned.removeIf(member -> !members.contains(member));
    }

    /** Returns whether this member has not left before the burn; empty if an earlier session may have. */
    public Optional<Boolean> tookPart() {
        return restored && role == Role.WORKS ? Optional.empty() : Optional.of(role == Role.WORKS);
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
        if (!members.isBurnt()
                && members.witnesses().contains(from)
                && latest.filter(request -> answer.sentNanos() <= request.sentNanos())
                        .isPresent()) {
            confirmedNanos.merge(from, answer.sentNanos(), Math::max);
            count(answer.sentNanos());
        }
    }

    /** Returns the time of the last contact, after a burn by the roll call; {@link Long#MIN_VALUE} if there is none. */
    public long contactNanos() {
        return Math.max(contactNanos, rollCall.result().untoldNanos());
    }

    /**
     * Returns the answers that no further one follows. Only those count whose askers still need this witness. An answer
     * in the roll call may reach any member, so it counts for all.
     */
    public List<LastAnswer> lastAnswers() {
        return given.isEmpty() || role == Role.RESIGNED
                ? List.of()
                : given.values().stream()
                        .filter(last -> !answers(last.member()))
                        .map(last -> new LastAnswer(
                                last.member(), last.request(), Math.max(last.atNanos(), rollCall.answeredNanos())))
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
        if (2 * answers >= members.witnesses().size() && !(restored && overlooksAWitness())) {
            contactNanos = Math.max(contactNanos, sentNanos);
        }
    }

    /** A restarted agent watches only the members that it has heard since, so the loss of another would burn no fuse. */
    private boolean overlooksAWitness() {
        return members.absent().stream()
                .filter(members.witnesses()::contains)
                .flatMap(absent -> members.roster().member(absent).stream())
                .anyMatch(RosterMember::isFounder);
    }
}
