package dev.fusebox.core.cut;

import dev.fusebox.core.roster.MemberId;
import java.util.Set;

/**
 * The votes about one subject, as one observer sees them at one time.
 *
 * @param votes counted by the quorum's rule, including the implicit votes of unreachable observers
 * @param quorum the thresholds for the subject's observers
 * @param explicitVoters trusted observers with an active vote
 * @param vouchers trusted observers with an unexpired vouch
 */
public record VoteCount(int votes, Quorum quorum, Set<MemberId> explicitVoters, Set<MemberId> vouchers) {
    /** Returns whether the votes reach the low threshold L. */
    public boolean atLeastLow() {
        return votes > 0 && votes >= quorum.low();
    }

    /** Returns whether the votes reach the high threshold H. */
    public boolean atLeastHigh() {
        return votes >= quorum.high();
    }
}
