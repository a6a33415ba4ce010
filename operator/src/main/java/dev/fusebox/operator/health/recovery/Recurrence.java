package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.operator.roster.NewPodRules.Placement;
import dev.fusebox.operator.roster.PodFact;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells whether a job's repeated failures come from one pod or from its node, so that the rules for recovery can choose
 * between a new pod and a move to another node. It compares the latest attempt to run, which one pod has made fail,
 * with the earlier ones. An earlier failure is <em>related</em> if the job has got no further since (it is
 * <em>uncured</em>), or if it had the same error within six hours.
 */
final class Recurrence {
    /**
     * The most moves against the same failures. After each, the new pod waits for room on another node, for 1, 2, 4 and
     * 8 minutes. That quarter of an hour is enough for an autoscaler to add a node.
     */
    private static final int MAX_MOVES = 4;

    /**
     * The hashed UIDs of the pod that made the latest attempt fail, and of the job's live pods. When an earlier attempt
     * names a pod that is not among them, that pod has been replaced.
     */
    private final Set<String> present;

    private final List<Attempt> relatedOnNode;
    private final boolean alsoElsewhere;
    private final boolean newPodWasTried;

    Recurrence(Attempts attempts, Attempt last, List<PodFact> livePods) {
        Attempt.Suspect suspect = last.suspect().orElseThrow();
        present = Stream.concat(
                        Stream.of(suspect.pod()),
                        livePods.stream().map(PodFact::uid).map(StoredFence::hash))
                .collect(Collectors.toSet());
        // When the program has failed in the latest attempt, that attempt heads the uncured failures, and is skipped.
        // When the attempt ended otherwise, as by a pod that did not answer, only the same error counts as related.
        List<Attempt> uncured = last.end() == Attempt.End.FAILED
                ? attempts.uncured().stream()
                        .skip(1)
                        .map(Attempts.Entry::attempt)
                        .toList()
                : List.of();
        List<Attempt> alike = attempts.before(last).entries().stream()
                .map(Attempts.Entry::attempt)
                .filter(one -> one.isRepeatedBy(last))
                .toList();
        relatedOnNode = Stream.concat(uncured.stream(), alike.stream())
                .filter(one -> one.isOn(suspect.node()))
                .toList();
        // The same error on another node speaks against this node as the cause. When there are uncured failures, only
        // they count for that. Otherwise a failure elsewhere that the job has since got over would keep it on a broken
        // node.
        alsoElsewhere = (uncured.isEmpty() ? alike : uncured)
                .stream().anyMatch(one -> one.hasSameErrorAs(last) && !one.isOn(suspect.node()));
        newPodWasTried = uncured.stream().anyMatch(one -> one.isOfRank(suspect.rank()) && isOfReplacedPod(one));
    }

    /**
     * Returns whether a new pod may help: a related failure came from this node, and no uncured failure came from an
     * earlier pod of the same rank, which would show that a new pod has been tried.
     */
    boolean pointsToPod() {
        return !relatedOnNode.isEmpty() && !newPodWasTried;
    }

    /**
     * Returns whether another node may help: a pod that has since been replaced had a related failure on this node, and
     * no other node has had the same error. When there are uncured failures, only they are searched for that error.
     */
    boolean pointsToNode() {
        return !alsoElsewhere && relatedOnNode.stream().anyMatch(this::isOfReplacedPod);
    }

    /** Returns whether the pod's template allows another node, and moves have not already failed to help. */
    static boolean mayMove(Attempts attempts, PodFact pod) {
        return WorkloadLimits.placement(pod) != Placement.PINNED && attempts.timesTried(Rung.ANOTHER_NODE) < MAX_MOVES;
    }

    private boolean isOfReplacedPod(Attempt attempt) {
        return !present.contains(attempt.suspect().orElseThrow().pod());
    }
}
