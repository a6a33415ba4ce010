package dev.fusebox.operator.health.job.pace;

import dev.fusebox.operator.facts.PodFact;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Follows the pods with a degraded link, and finds out whether it slows the job. Many such links cost nothing, and a job
 * can become slower for reasons of its own. So a link counts as the cause only if the pace fell when the link degraded.
 * Not thread-safe.
 */
final class LinkSuspects {
    private final Map<String, Trial> byPod = new TreeMap<>();

    /**
     * One degraded link.
     *
     * @param before the job's pace just before it; empty if the job began with it
     * @param blocks the blocks that have begun and ended with it
     * @param isConfirmed false after the first reading, because an idle GPU can narrow its link for a while
     */
    private record Trial(Suspect suspect, OptionalDouble before, int blocks, boolean isConfirmed) {
        Trial afterBlock(PaceHistory history) {
            boolean slower = history.slowdown().isPresent();
            Suspect next = suspect;
            if (suspect.slowsJob().isEmpty() && blocks + 1 >= PaceHistory.RECENT_BLOCKS) {
                next = suspect.judged(slower && before.stream().anyMatch(history::isSlowerThan));
            } else if (suspect.isProved() && !slower) {
                next = suspect.judged(false);
            }
            return new Trial(next, before, Math.min(blocks + 1, PaceHistory.RECENT_BLOCKS), true);
        }
    }

    /** A trial that an earlier leader has begun starts again, against the usual pace. */
    LinkSuspects(Pace stored) {
        stored.suspects().stream()
                .filter(suspect -> suspect.kind() == Suspect.Kind.DEGRADED_LINK)
                .forEach(suspect -> byPod.put(suspect.pod(), new Trial(suspect, stored.usualSeconds(), 0, true)));
    }

    /** Takes the links at the end of the history's newest block. A pod that could not be compared stays as it was. */
    void afterBlock(LinkComparison links, PaceHistory history, List<PodFact> members) {
        byPod.keySet()
                .removeIf(pod ->
                        links.compared().contains(pod) && !links.degraded().containsKey(pod));
        byPod.replaceAll((_, trial) -> trial.afterBlock(history));
        for (PodFact pod : members) {
            Optional.ofNullable(links.degraded().get(pod.name()))
                    .filter(evidence -> Stream.ofNullable(byPod.get(pod.name()))
                            .noneMatch(known -> known.suspect.isProved()
                                    || known.suspect.evidence().equals(evidence)))
                    .map(evidence ->
                            new Suspect(pod.name(), pod.node(), Suspect.Kind.DEGRADED_LINK, evidence, Optional.empty()))
                    .ifPresent(found -> byPod.put(pod.name(), new Trial(found, history.beforeNewestBlock(), 0, false)));
        }
    }

    /** Records that the owner has accepted the pace, so that no known link is worth an interruption. */
    void accept() {
        byPod.replaceAll(
                (_, trial) -> new Trial(trial.suspect.judged(false), trial.before, trial.blocks, trial.isConfirmed));
    }

    void removeIf(Predicate<Suspect> isGone) {
        byPod.values().removeIf(trial -> isGone.test(trial.suspect));
    }

    Stream<Suspect> all() {
        return byPod.values().stream().filter(Trial::isConfirmed).map(Trial::suspect);
    }
}
