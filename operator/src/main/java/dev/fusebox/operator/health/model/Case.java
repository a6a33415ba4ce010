package dev.fusebox.operator.health.model;

import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.VerdictKind;
import java.time.Instant;
import java.util.List;

/**
 * The operator's record of a member that has failed, and is not yet back, replaced or gone. Repairs are decided per
 * case, and the group's status lists the open ones.
 *
 * <p>Members are watched by other members, their observers, which vote against a member that they cannot reach. A case
 * opens when the agents conclude that the member has failed, which is a verdict, and keeps the evidence of that moment.
 * It outlives the epoch, and stays open until the member takes part in a new epoch that has formed without a failure,
 * or its pod ends.
 *
 * @param uid the UID of the member's pod
 * @param name the pod's name
 * @param node the pod's node
 * @param verdict the kind of failure as the status names it, such as {@code Unreachable}
 * @param votes how many members had voted against the member when the case opened
 * @param observers how many members watch it
 * @param levelMilli the highest value of the observers' phi accrual failure detectors, in thousandths. It grows while
 *     the member's heartbeats are overdue
 * @param epoch the epoch of the verdict
 * @param openedNanos when the case was opened, by the monotonic clock
 * @param since the same by the wall clock, for display
 * @param uncorroborated whether fewer than two members that are not suspected themselves voted for the verdict. Such a
 *     verdict ends the epoch, but is too weak for a repair
 * @param voters the votes so far, also those that arrived after the case opened, each reported by the observer that
 *     cast it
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
    /** The most open cases of one group. A further failed member gets none until one of them closes. */
    public static final int MAX_OPEN = 32;

    private static final String FATE = "Fate";

    /** Returns the name under which the status shows a verdict. */
    public static String word(VerdictKind kind) {
        boolean known = kind != VerdictKind.VERDICT_UNSPECIFIED && kind != VerdictKind.UNRECOGNIZED;
        return known ? Reason.camelCase(kind.name()) : "Unknown";
    }

    /**
     * Returns whether the case has that verdict. Names are compared, because a later release may have stored a verdict
     * that this one does not know.
     */
    public boolean is(VerdictKind kind) {
        return verdict.equals(word(kind));
    }

    /** Creates a case for a member that did not fail, but that {@code fate: RestartPods} replaces after another did. */
    public static Case ofFate(String uid, String name, String node, long epoch, long openedNanos, Instant since) {
        return new Case(uid, name, node, FATE, 0, 0, 0, epoch, openedNanos, since, true, List.of());
    }

    /** Returns whether the case was made by {@link #ofFate}, so that the member itself has not failed. */
    public boolean isOfFate() {
        return verdict.equals(FATE);
    }

    /** Counts the votes that found the member unreachable as failing peer probes, one for each other node. */
    public Evidence.Probes votesAsProbes(boolean needsTwoZones) {
        List<Vote> counted = voters.stream()
                .filter(vote -> is(VerdictKind.UNREACHABLE)
                        && vote.counts()
                        && !vote.node().equals(node))
                .toList();
        int nodes = (int) counted.stream().map(Vote::node).distinct().count();
        long zones = counted.stream()
                .map(Vote::zone)
                .filter(zone -> !zone.isEmpty())
                .distinct()
                .count();
        return new Evidence.Probes(nodes, nodes, 0, needsTwoZones && zones < 2, false);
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
