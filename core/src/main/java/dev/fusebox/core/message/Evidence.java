package dev.fusebox.core.message;

import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;

/**
 * A statement of one observer about one subject. The newest statement about reachability wins, and so does the newest
 * about losses.
 *
 * @param groupEpoch the only epoch in which the statement is valid
 * @param observer the author
 * @param subject the member concerned
 * @param sequence rises with each statement of the observer's session
 * @param incarnation the subject's incarnation that the statement refers to
 * @param statement the content
 * @param flooded whether this is an objection to a verdict, which a receiver in a large group repeats in its own name
 */
public record Evidence(
        GroupEpoch groupEpoch,
        MemberId observer,
        MemberId subject,
        long sequence,
        long incarnation,
        Statement statement,
        boolean flooded)
        implements Message, Message.Payload {

    /** Creates evidence that is not flooded. */
    public Evidence(
            GroupEpoch groupEpoch,
            MemberId observer,
            MemberId subject,
            long sequence,
            long incarnation,
            Statement statement) {
        this(groupEpoch, observer, subject, sequence, incarnation, statement, false);
    }

    /** Returns a flooded copy. */
    public Evidence flood() {
        return new Evidence(groupEpoch, observer, subject, sequence, incarnation, statement, true);
    }

    /** Returns whether the statement is about lost heartbeats, which is independent of reachability. */
    public boolean aboutLoss() {
        return statement instanceof LossVote || statement instanceof LossWithdrawal;
    }

    /** The kinds of statements. */
    public sealed interface Statement {}

    /**
     * The observer cannot reach the subject.
     *
     * @param levelMilli the detector's level in thousandths, at most 300000
     * @param nonce distinguishes rounds
     */
    public record Vote(int levelMilli, long nonce) implements Statement {}

    /** The observer has just heard from the subject. */
    public record Vouch() implements Statement {}

    /** Withdraws this observer's vote or vouch. */
    public record Withdrawal() implements Statement {}

    /** Most of the subject's heartbeats are lost. Counts towards the high quorum only, and no vouch cancels it. */
    public record LossVote() implements Statement {}

    /** Withdraws this observer's loss vote. */
    public record LossWithdrawal() implements Statement {}
}
