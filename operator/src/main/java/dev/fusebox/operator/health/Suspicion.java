package dev.fusebox.operator.health;

import dev.fusebox.proto.v1.Evidence;
import java.util.List;

/**
 * A member that at least one agent reports as suspected or failed.
 *
 * @param verdict name of the verdict, or {@code Suspected}
 * @param votes the highest count over all reporters, as is {@code observers}
 * @param levelMilli highest level of suspicion over all reporters, in thousandths
 * @param uncorroborated whether every reporter of the verdict marks it as uncorroborated
 * @param standing the current votes, each reported by the observer that cast it
 */
public record Suspicion(
        String uid,
        String verdict,
        int votes,
        int observers,
        int levelMilli,
        boolean uncorroborated,
        List<Evidence> standing) {
    /** The value of {@code verdict} while there is no verdict. */
    public static final String SUSPECTED = "Suspected";

    /** The verdict on a member that answers nothing. */
    static final String UNREACHABLE = "Unreachable";

    /** Returns whether there is a verdict. */
    public boolean hasVerdict() {
        return !verdict.equals(SUSPECTED);
    }
}
