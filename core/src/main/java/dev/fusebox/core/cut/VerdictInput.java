package dev.fusebox.core.cut;

import java.util.Optional;

/**
 * The input of the verdict table for one subject at one time. The evaluator is the member that applies the table.
 *
 * @param evaluatorSilent the evaluator is leaving, its fuse has not formed, or it is revalidating its epoch
 * @param left the subject, or the operator on its behalf, announced a leave
 * @param selfReport the failure, if the subject is the evaluator itself and has failed
 * @param reported what the operator reports about the subject
 * @param silentToMe the evaluator itself cannot reach the subject; votes of other observers alone are never enough
 * @param count the votes about the subject
 * @param vouchesVoid whether enough of the evaluator's own probe rounds have failed to ignore vouches
 * @param quorumNanos how long H votes have been active together, with no valid vouch
 * @param unansweredNanos the same for L votes
 * @param suspicionTimeoutNanos how long H votes must be active for a verdict
 */
public record VerdictInput(
        boolean evaluatorSilent,
        boolean left,
        Optional<String> selfReport,
        Optional<String> reported,
        boolean silentToMe,
        VoteCount count,
        boolean vouchesVoid,
        long quorumNanos,
        long unansweredNanos,
        long suspicionTimeoutNanos) {}
