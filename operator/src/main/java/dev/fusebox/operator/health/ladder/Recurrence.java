package dev.fusebox.operator.health.ladder;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.RepairHistory;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares an attempt that one pod has ended with the earlier ones. Pure. */
final class Recurrence {
    private final Attempt.Suspect suspect;
    private final List<Attempt> onNode;
    private final boolean alsoElsewhere;
    private final boolean inEarlierPodOfRank;

    Recurrence(History history, Attempt last) {
        suspect = last.suspect().orElseThrow();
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
        inEarlierPodOfRank = streak.stream()
                .anyMatch(one -> one.isOfRank(suspect.rank()) && !one.suspect().equals(last.suspect()));
    }

    /** Returns whether the failure has returned on its node, and no new pod has been tried against it. */
    boolean callsForNewPod() {
        return !onNode.isEmpty() && !inEarlierPodOfRank;
    }

    /** Returns whether a pod that is no longer among these has caused it there too, and no other node has it. */
    boolean accusesNode(List<PodFact> pods) {
        Set<String> present = pods.stream()
                .filter(pod -> pod.node().equals(suspect.node()))
                .map(pod -> Attempt.Suspect.of(pod).pod())
                .collect(Collectors.toSet());
        return !alsoElsewhere
                && onNode.stream()
                        .map(one -> one.suspect().orElseThrow().pod())
                        .anyMatch(pod -> !pod.equals(suspect.pod()) && !present.contains(pod));
    }
}
