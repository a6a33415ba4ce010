package dev.fusebox.operator.health.ladder;

import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.RepairHistory;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares an attempt that one pod has ended with the earlier ones. Pure. */
final class Recurrence {
    /** The hashes of the attempt's pod, and of those that live beside it. */
    private final Set<String> present;

    private final List<Attempt> onNode;
    private final boolean alsoElsewhere;
    private final boolean inEarlierPodOfRank;

    Recurrence(History history, Attempt last, List<PodFact> pods) {
        Attempt.Suspect suspect = last.suspect().orElseThrow();
        present = Stream.concat(
                        Stream.of(suspect.pod()),
                        pods.stream().map(PodFact::uid).map(StoredFence::hash))
                .collect(Collectors.toSet());
        History earlier = history.before(last);
        List<Attempt> streak = last.end() == Attempt.End.FAILED && !earlier.gotFurther(last)
                ? earlier.inStreak().map(History.Entry::attempt).toList()
                : List.of();
        List<Attempt> alike = earlier.entries().stream()
                .map(History.Entry::attempt)
                .filter(one -> one.hasSameErrorAs(last)
                        && last.at().isBefore(one.at().plusSeconds(RepairHistory.MEMORY_SECONDS)))
                .toList();
        onNode = Stream.concat(streak.stream(), alike.stream())
                .filter(one -> one.isOn(suspect.node()))
                .toList();
        // A job that is stuck must not stay on its node for a failure that it has since got over.
        alsoElsewhere = (streak.isEmpty() ? alike : streak)
                .stream().anyMatch(one -> one.hasSameErrorAs(last) && !one.isOn(suspect.node()));
        inEarlierPodOfRank = streak.stream().anyMatch(one -> one.isOfRank(suspect.rank()) && isOfEarlierPod(one));
    }

    /** Returns whether the failure has returned on its node, and no new pod has been tried against it. */
    boolean callsForNewPod() {
        return !onNode.isEmpty() && !inEarlierPodOfRank;
    }

    /** Returns whether an earlier pod has caused it there too, and no other node has it. */
    boolean accusesNode() {
        return !alsoElsewhere && onNode.stream().anyMatch(this::isOfEarlierPod);
    }

    private boolean isOfEarlierPod(Attempt attempt) {
        return !present.contains(attempt.suspect().orElseThrow().pod());
    }
}
