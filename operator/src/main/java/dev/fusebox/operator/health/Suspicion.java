package dev.fusebox.operator.health;

import dev.fusebox.proto.v1.Evidence;
import java.util.List;

/**
 * A member that some reporter suspects or has convicted.
 *
 * @param verdict name of the verdict, or {@code Suspected}
 * @param votes and observers, at most, over all reporters
 * @param levelMilli highest level of suspicion over all reporters, in thousandths
 * @param uncorroborated whether every reporter of the verdict says so
 * @param standing votes that observers told of themselves
 */
public record Suspicion(
        String uid,
        String verdict,
        int votes,
        int observers,
        int levelMilli,
        boolean uncorroborated,
        List<Evidence> standing) {
    /** While there is no verdict. */
    public static final String SUSPECTED = "Suspected";

    /** Whether there is a verdict. */
    public boolean hasVerdict() {
        return !verdict.equals(SUSPECTED);
    }
}
