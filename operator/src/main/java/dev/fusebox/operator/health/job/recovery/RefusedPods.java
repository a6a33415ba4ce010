package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.PodUids;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pods of a job that their nodes have just refused to admit or to start, as a kubelet does that has lost a GPU.
 * Their controller soon deletes them, so they are remembered here until their nodes can have been closed.
 *
 * @param answered the UIDs of those whose node has been closed since. When a person reopens it, they do not close it
 *     again
 * @param failingSince by UID, when each pod was first seen with a refusal that may pass
 */
record RefusedPods(List<PodFact> pods, Set<String> answered, Map<String, Instant> failingSince) {
    static final RefusedPods NONE = new RefusedPods(List.of(), Set.of(), Map.of());

    /** A Job keeps its failed pods, so an older refusal says nothing about the node as it is now. */
    private static final long RECENT_SECONDS = 120;

    /** A busy runtime can fail to create a container for a moment, so that counts only after this time. */
    private static final long PASSING_SECONDS = 60;

    RefusedPods follow(Observation seen) {
        Map<String, Instant> failing = seen.pods().all().stream()
                .filter(pod -> pod.scheduling().refusalMayPass()
                        && pod.scheduling().refusedAt().isPresent())
                .collect(Collectors.toUnmodifiableMap(
                        PodFact::uid, pod -> failingSince.getOrDefault(pod.uid(), seen.wall())));
        Stream<PodFact> gone = pods.stream()
                .filter(pod -> !seen.pods().byUid().containsKey(pod.uid()))
                .map(PodFact::asDeleted);
        List<PodFact> recent = Stream.concat(seen.pods().all().stream().filter(seen.spec()::selects), gone)
                .filter(pod -> pod.command().supervised())
                .filter(pod -> Optional.ofNullable(failing.get(pod.uid()))
                        .filter(since -> seen.wall().isBefore(since.plusSeconds(PASSING_SECONDS)))
                        .isEmpty())
                .filter(pod -> pod.scheduling()
                        .refusedAt()
                        .filter(at -> pod.live() || seen.wall().isBefore(at.plusSeconds(RECENT_SECONDS)))
                        .isPresent())
                .sorted(Comparator.comparing(PodFact::name))
                .toList();
        return new RefusedPods(
                recent,
                PodUids.uids(recent.stream()
                        .filter(pod -> answered.contains(pod.uid())
                                || seen.nodes()
                                        .named(pod.node())
                                        .filter(node -> node.isClosedTo(pod))
                                        .isPresent())
                        .toList()),
                failing);
    }

    /**
     * Adds a few of the pods to the job's record of attempts, so that refusals on several nodes show a wrong template.
     */
    Attempts addTo(Attempts attempts, long epoch) {
        Attempts all = attempts;
        for (PodFact pod : pods.subList(0, Math.min(pods.size(), Stretch.NODES_FOR_PROGRAM))) {
            Attempt refusal = Attempt.unanswered(epoch, refusedAt(pod), pod);
            if (all.entries().stream().noneMatch(entry -> entry.attempt().isVersionOf(refusal))) {
                all = all.with(refusal).with(refusal, Rung.NEW_POD);
            }
        }
        return all;
    }

    static Instant refusedAt(PodFact pod) {
        return pod.scheduling().refusedAt().orElseThrow();
    }
}
