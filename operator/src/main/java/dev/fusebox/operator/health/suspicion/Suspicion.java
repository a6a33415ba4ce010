package dev.fusebox.operator.health.suspicion;

import dev.fusebox.operator.health.model.Case;
import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;

/**
 * A member that at least one agent reports as suspected or failed.
 *
 * @param verdict unspecified while there is none
 * @param votes the highest count over all reporters, as is {@code observers}
 * @param levelMilli highest level of suspicion over all reporters, in thousandths
 * @param uncorroborated whether every reporter of the verdict marks it as uncorroborated
 * @param standing the current votes, each reported by the observer that cast it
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
