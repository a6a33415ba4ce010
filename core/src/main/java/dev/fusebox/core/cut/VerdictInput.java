package dev.fusebox.core.cut;

import java.util.Optional;

/**
 * The input of the verdict table for one subject at one time. The evaluator is the member that applies the table.
 *
 * @param evaluatorSilent the evaluator is leaving, its fuse has not formed, or it is revalidating its epoch
 * @param silentToMe the evaluator itself cannot reach the subject; votes of other observers alone are never enough
 * @param timeoutNanos how long H votes must be active for a verdict
 */
public record VerdictInput(
        boolean evaluatorSilent, Reports reports, boolean silentToMe, Tally tally, long timeoutNanos) {
    /**
     * What is known about the subject without any vote.
     *
     * @param left the subject, or the operator on its behalf, announced a leave
     * @param ownFailure the failure, if the subject is the evaluator itself and has failed
     * @param fromOperator what the operator reports about the subject
     */
    public record Reports(boolean left, Optional<String> ownFailure, Optional<String> fromOperator) {
        /** A subject about which nothing is reported. */
        public static final Reports NONE = new Reports(false, Optional.empty(), Optional.empty());
    }

    /**
     * The votes about the subject, and their age.
     *
     * @param vouchesVoid whether enough of the evaluator's own probe rounds have failed to ignore vouches
     * @param quorumNanos how long H votes have been active together, with no valid vouch
     * @param unansweredNanos the same for L votes
     */
    public record Tally(VoteCount count, boolean vouchesVoid, long quorumNanos, long unansweredNanos) {}

    VoteCount count() {
        return tally.count;
    }
}
