package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.VerdictTable;
import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.OwnState;
import dev.fusebox.core.member.peer.Peer;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Evidence.Vote;
import dev.fusebox.core.message.Evidence.Vouch;
import dev.fusebox.core.message.Evidence.Withdrawal;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.suspect.Votes;
import dev.fusebox.core.time.EarliestDeadline;

/**
 * Sends this member's votes and vouches. They go to the other observers of the subject and to the operator; only the
 * resulting verdict is broadcast.
 */
final class OwnVotes {
    /** Interval at which a vouch is repeated while votes are active. */
    private static final long VOUCH_PERIOD_NANOS = Votes.VOUCH_LIFE_NANOS / 3;

    /** A vote is repeated twice before it can lead to a verdict without a quorum. */
    private static final long VOTE_PERIOD_NANOS = VerdictTable.UNSTABLE_TIMEOUT_NANOS / 3;

    private final GroupEpoch groupEpoch;
    private final OwnState self;
    private final MembershipView members;
    private final PeerConnections peers;
    private final EffectCollector out;

    OwnVotes(GroupEpoch groupEpoch, OwnState self, MembershipView members, PeerConnections peers, EffectCollector out) {
        this.groupEpoch = groupEpoch;
        this.self = self;
        this.members = members;
        this.peers = peers;
        this.out = out;
    }

    /** Returns whether this member has an active vote against the subject. */
    boolean votes(Suspicion about) {
        return about.votes
                .of(self.id())
                .filter(e -> e.statement() instanceof Vote)
                .isPresent();
    }

    /**
     * Votes, withdraws or vouches according to the subject's reachability.
     *
     * @param cutOff whether this member is isolated and must not vote
     */
    void update(Suspicion about, SubjectMonitor monitor, boolean cutOff, long nowNanos, EarliestDeadline next) {
        boolean silent = monitor.reachability() == SubjectMonitor.Reachability.SILENT && !cutOff;
        if (silent != votes(about)) {
            about.votedNanos = nowNanos;
            send(about, silent ? new Vote(monitor.levelMilli(nowNanos), self.nonce()) : new Withdrawal(), nowNanos);
        }
        if (silent
                && about.verdict().isEmpty()
                && !about.count().atLeastHigh()
                && about.count().vouchers().isEmpty()) {
            repeatVote(about, nowNanos, next);
        }
        if (silent || about.votes.voters().isEmpty()) {
            return;
        }
        long dueNanos = about.vouchedNanos + VOUCH_PERIOD_NANOS;
        if (nowNanos < dueNanos) {
            next.at(dueNanos);
            return;
        }
        if (monitor.isFresh(nowNanos)) {
            about.vouchedNanos = nowNanos;
            send(about, new Vouch(), nowNanos);
            next.at(nowNanos + VOUCH_PERIOD_NANOS);
        } else {
            monitor.check();
            monitor.advance(nowNanos, next);
        }
    }

    /**
     * Repeats an unanswered vote. The reliable link resends a dropped message only on the next stream, and by then the lack
     * of a vouch has become a verdict.
     */
    private void repeatVote(Suspicion about, long nowNanos, EarliestDeadline next) {
        if (nowNanos >= about.votedNanos + VOTE_PERIOD_NANOS) {
            about.votedNanos = nowNanos;
            Evidence vote = about.votes.of(self.id()).orElseThrow();
            members.observersOf(about.subject).stream()
                    .filter(observer -> !about.votes.voters().contains(observer))
                    .forEach(observer -> peers.send(observer, vote));
        }
        next.at(about.votedNanos + VOTE_PERIOD_NANOS);
    }

    /** Withdraws this member's vote, if any, when it stops observing the subject. */
    void withdraw(Suspicion about, long nowNanos) {
        if (votes(about)) {
            send(about, new Withdrawal(), nowNanos);
        }
    }

    /**
     * Returns an objection to broadcast: the subject is alive, despite any verdict. Each forwarder sends the objection
     * in its own name.
     */
    Evidence objection(MemberId subject) {
        return statement(subject, new Vouch()).flood();
    }

    private Evidence statement(MemberId subject, Evidence.Statement statement) {
        long incarnation = peers.find(subject).map(Peer::incarnation).orElse(0L);
        return new Evidence(groupEpoch, self.id(), subject, self.nextStatement(), incarnation, statement);
    }

    private void send(Suspicion about, Evidence.Statement statement, long nowNanos) {
        MemberId subject = about.subject;
        Evidence own = statement(subject, statement);
        about.votes.record(own, nowNanos);
        for (MemberId observer : members.observersOf(subject)) {
            if (observer.equals(self.id())) {
                continue;
            }
            if (statement instanceof Vouch) {
                peers.send(observer, own);
            } else {
                peers.sendReliably(observer, own, nowNanos);
            }
        }
        out.add(new Effect.Report(own));
    }
}
