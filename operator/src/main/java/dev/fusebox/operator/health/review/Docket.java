package dev.fusebox.operator.health.review;

import dev.fusebox.operator.health.Case;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.roster.GroupSpec;
import java.util.List;
import java.util.Optional;

/**
 * One group whose open cases are to be judged.
 *
 * @param file what is remembered of them from look to look
 */
public record Docket(GroupSpec spec, GroupState state, CaseFile file) {
    /** The same, as its owner wants it now. */
    public Docket under(GroupSpec now) {
        return new Docket(now, state, file);
    }

    /** All about which something may have to be done. */
    public List<Case> toJudge() {
        return state.toJudge();
    }

    /** That one of these. */
    public Optional<Case> toJudge(String caseUid) {
        return toJudge().stream().filter(c -> c.uid().equals(caseUid)).findFirst();
    }

    /** Returns whether a review would change nothing: the group has no case, and no trace of one. */
    public boolean isIdle() {
        return toJudge().isEmpty() && file.isIdle();
    }
}
