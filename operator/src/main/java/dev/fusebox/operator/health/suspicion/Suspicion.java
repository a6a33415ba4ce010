package dev.fusebox.operator.health.suspicion;

import dev.fusebox.operator.health.model.Case;
import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;

/**
 * The combined view of a group's agents about one member that at least one of them reports as suspected or failed. Each
 * member is watched by a few others, its observers. It is suspected while an observer votes that it cannot be reached,
 * and has failed once the agents conclude so from the votes or other evidence, which is a verdict.
 *
 * @param uid the UID of the member's pod
 * @param verdict the kind of failure; unspecified while the member is only suspected
 * @param votes the highest number of votes that any agent reports
 * @param observers the highest number of observers that any agent reports
 * @param levelMilli the highest suspicion level that any agent reports, in thousandths. It is the phi of an accrual
 *     failure detector, which grows while heartbeats are overdue
 * @param uncorroborated whether every agent that reports the verdict says that it rests on fewer than two votes, which
 *     is enough to stop the job, but not to repair the pod
 * @param standing the votes against the member that have not been withdrawn, each as reported by the observer that cast
 *     it
 */
public record Suspicion(
        String uid,
        VerdictKind verdict,
        int votes,
        int observers,
        int levelMilli,
        boolean uncorroborated,
        List<Evidence> standing) {
    /** Returns whether there is a verdict. */
    public boolean hasVerdict() {
        return verdict != VerdictKind.VERDICT_UNSPECIFIED;
    }

    /** Returns the verdict's name in the status. */
    public String word() {
        return hasVerdict() ? Case.word(verdict) : "Suspected";
    }
}
