package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.message.Message.Burn;
import dev.fusebox.core.message.Message.Payload;
import dev.fusebox.core.roster.MemberId;
import java.util.Map;
import java.util.Optional;

/** Spreads verdicts and objections among the members of one epoch. */
record VerdictBroadcast(
        MemberId self,
        MembershipView members,
        VerdictEvaluator verdicts,
        Map<MemberId, SubjectMonitor> monitors,
        OwnVotes ownVotes,
        PeerConnections peers) {
    /**
     * Processes the verdict in a peer's burn, if it names unreachable members. An observer of such a member decides for
     * itself, and objects if it has just heard from the member. Other members adopt the verdict unless an observer
     * objects. Senders that are unreachable or outside this group are ignored.
     *
     * @param passedOn whether the verdict burnt the fuse and is therefore already being forwarded
     */
    void onPeerVerdict(BurnCause cause, MemberId from, boolean passedOn, long nowNanos) {
        boolean verdict = cause.verdict().equals(Optional.of(VerdictKind.UNREACHABLE));
        if (!verdict || !members.contains(from) || verdicts.isUnreachable(from)) {
            return;
        }
        boolean isNew = false;
        for (MemberId subject : cause.subjects()) {
            Optional<SubjectMonitor> monitor = Optional.ofNullable(monitors.get(subject));
            if (subject.equals(self) || !members.contains(subject)) {
                continue;
            }
            if (monitor.isEmpty()) {
                isNew |= verdicts.onVerdict(
                        new Verdict(subject, VerdictKind.UNREACHABLE, cause.uncorroborated(), cause.detail()),
                        nowNanos);
            } else {
                monitor.filter(w -> w.isFresh(nowNanos) && verdicts.mayObject(subject, nowNanos))
                        .ifPresent(w -> spread(ownVotes.objection(subject), self, nowNanos));
            }
        }
        if (isNew && !passedOn && !members.isMesh()) {
            spread(new Burn(members.roster().groupEpoch(), cause), from, nowNanos);
        }
    }

    /** Processes an objection: an observer states that the subject is alive, which overrides verdicts from peers. */
    void onObjection(MemberId subject, MemberId from, long nowNanos) {
        if (!monitors.containsKey(subject) && verdicts.onObjection(subject, nowNanos) && !members.isMesh()) {
            spread(ownVotes.objection(subject), from, nowNanos);
        }
    }

    /** Broadcasts the payload. In a large group each member forwards it once to its neighbours. */
    void spread(Payload payload, MemberId from, long nowNanos) {
        members.broadcastPeers().stream()
                .filter(to -> !to.equals(from))
                .forEach(to -> peers.sendReliably(to, payload, nowNanos));
    }
}
