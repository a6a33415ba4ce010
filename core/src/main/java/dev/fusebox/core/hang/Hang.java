package dev.fusebox.core.hang;

import dev.fusebox.core.roster.MemberId;
import java.util.List;

/**
 * A pause of the job that is much longer than any earlier pause of the members that cause it.
 *
 * @param millis time since the last progress
 * @param members the members that the others wait for; 1 to {@value #MAX_MEMBERS}
 * @param because the evidence, in sentences; cut at {@value #MAX_BECAUSE} characters
 * @param diagnosis what the first of these members is doing
 */
public record Hang(long millis, List<MemberId> members, String because, Diagnosis diagnosis) {
    /** Enough for the ranks of one node. */
    public static final int MAX_MEMBERS = 8;
    /** Leaves room in a condition's message. */
    public static final int MAX_BECAUSE = 900;

    public Hang {
        members = List.copyOf(members);
        because = because.substring(0, Math.min(because.length(), MAX_BECAUSE));
    }

    /** Returns the same hang with another duration. */
    public Hang lasting(long otherMillis) {
        return new Hang(otherMillis, members, because, diagnosis);
    }

    /** Returns duration and evidence, for people. */
    public String text() {
        return "No progress for " + millis / 1_000 + " s. " + because;
    }
}
