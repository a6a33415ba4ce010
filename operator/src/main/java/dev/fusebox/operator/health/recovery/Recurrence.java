package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.operator.roster.NewPodRules.Placement;
import dev.fusebox.operator.roster.PodFact;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares an attempt that one pod has ended with the earlier attempts, to tell whether the cause lies in the pod or
 * in its node. An earlier attempt is related if the job has got no further since, or if it had the same error within
 * six hours.
 */
final class Recurrence {
    /** The waits for room after this many moves add up to a quarter of an hour, which is enough for an autoscaler. */
    private static final int MAX_MOVES = 4;

    /** The hashes of the attempt's pod, and of the job's live pods. Any other pod has been replaced. */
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
        // When the job is stuck, only its uncured failures can clear the node. Otherwise a failure elsewhere that the
        // job has since got over would keep it on a broken node.
        alsoElsewhere = (uncured.isEmpty() ? alike : uncured)
                .stream().anyMatch(one -> one.hasSameErrorAs(last) && !one.isOn(suspect.node()));
        newPodWasTried = uncured.stream().anyMatch(one -> one.isOfRank(suspect.rank()) && isOfReplacedPod(one));
    }

    /** Returns whether a related failure came from this node, and the rank has not had a new pod against it. */
    boolean pointsToPod() {
        return !relatedOnNode.isEmpty() && !newPodWasTried;
    }

    /** Returns whether an earlier pod had a related failure on this node, and no other node has had the same error. */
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
