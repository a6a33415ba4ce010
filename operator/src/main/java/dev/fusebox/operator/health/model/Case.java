package dev.fusebox.operator.health.model;

import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.VerdictKind;
import java.time.Instant;
import java.util.List;

/**
 * A verdict about a member, with the evidence at the time of the verdict. A case outlives its epoch: it stays open
 * until the member is back in an intact group, or its pod is gone.
 *
 * @param uid the member's pod
 * @param name the pod's name
 * @param node the pod's node
 * @param verdict name of the verdict
 * @param votes distinct members that voted
 * @param observers distinct members that observe it
 * @param levelMilli highest level of suspicion among the reporters, in thousandths
 * @param epoch the epoch of the verdict
 * @param openedNanos monotonic
 * @param since wall-clock time, for display
 * @param uncorroborated whether the verdict had less than a quorum behind it
 * @param voters the current votes, each reported by the observer that cast it
 */
public record Case(
        String uid,
        String name,
        String node,
        String verdict,
        int votes,
        int observers,
        int levelMilli,
        long epoch,
        long openedNanos,
        Instant since,
        boolean uncorroborated,
        List<Vote> voters) {
    /** The most open cases of one group. */
    public static final int MAX_OPEN = 32;

    private static final String FATE = "Fate";

    public static String word(VerdictKind kind) {
        boolean known = kind != VerdictKind.VERDICT_UNSPECIFIED && kind != VerdictKind.UNRECOGNIZED;
        return known ? Reason.camelCase(kind.name()) : "Unknown";
    }

    /** Returns whether the case has that verdict. The stored name may be one of a later release. */
    public boolean is(VerdictKind kind) {
        return verdict.equals(word(kind));
    }

    /** Creates a case for a member that did not fail, but must be replaced because its group burnt. */
    public static Case ofFate(String uid, String name, String node, long epoch, long openedNanos, Instant since) {
        return new Case(uid, name, node, FATE, 0, 0, 0, epoch, openedNanos, since, true, List.of());
    }

    /** Returns whether the case follows from the group's fate instead of a verdict about the member. */
    public boolean isOfFate() {
        return verdict.equals(FATE);
    }

    /** Returns a copy with the votes that arrived later in the same epoch. */
    public Case with(boolean stillUncorroborated, List<Vote> allVoters) {
        return new Case(
                uid,
                name,
                node,
                verdict,
                votes,
                observers,
                levelMilli,
                epoch,
                openedNanos,
                since,
                stillUncorroborated,
                allVoters);
    }
}
