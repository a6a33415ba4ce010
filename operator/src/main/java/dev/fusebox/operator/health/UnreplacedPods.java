package dev.fusebox.operator.health;

import dev.fusebox.operator.health.incident.IncidentRun;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RankOrder;
import dev.fusebox.operator.roster.WorkloadState;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the terminating pods whose replacements a group lacks. Whether a controller waits for such a pod depends on
 * settings that the operator cannot read, so the other pods decide, unless the workload has stopped. Not thread-safe.
 */
final class UnreplacedPods {
    /** UIDs of the terminating pods without which the group has been intact and complete. */
    private final Set<String> replaced = new HashSet<>();

    /**
     * Returns those pods, sorted by name. A job that has recovered may be suspended later, so a pod that was replaced
     * counts again only after another failure.
     *
     * @param interrupted whether the job has not resumed since a burn
     */
    List<PodFact> update(GroupPods pods, GroupSpec spec, Fuse fuse, boolean interrupted, WorkloadState workload) {
        replaced.retainAll(pods.byUid().keySet());
        List<PodFact> terminating = pods.all().stream()
                .filter(pod -> pod.ending() && !pod.finished() && spec.selects(pod))
                .sorted(Comparator.comparing(PodFact::name))
                .toList();
        boolean stopped = workload == WorkloadState.SUSPENDED || workload == WorkloadState.FINISHED;
        if (terminating.isEmpty() || (stopped && pods.isIdle())) {
            return List.of();
        }
        List<PodFact> lacking = withoutReplacement(terminating, pods, spec);
        if (lacking.isEmpty() && fuse == Fuse.INTACT) {
            terminating.forEach(pod -> replaced.add(pod.uid()));
        }
        boolean atRest = pods.isIdle() && !interrupted;
        return lacking.stream()
                .filter(pod -> !(atRest && replaced.contains(pod.uid())))
                .toList();
    }

    private static List<PodFact> withoutReplacement(List<PodFact> terminating, GroupPods pods, GroupSpec spec) {
        Set<String> runs = terminating.stream().map(IncidentRun::idOf).collect(Collectors.toSet());
        List<PodFact> others = pods.all().stream()
                .filter(spec::selects)
                .filter(pod -> pod.live() || (pod.hasSucceeded() && runs.contains(IncidentRun.idOf(pod))))
                .toList();
        if (others.size() >= pods.wanted().orElse(Integer.MAX_VALUE)) {
            return RankOrder.gaps(terminating, others);
        }
        if (others.size() < spec.minMembers()) {
            return terminating;
        }
        if (spec.minMembers() > GroupSpec.DEFAULT_MIN_MEMBERS) {
            return List.of();
        }
        Set<List<String>> taken = others.stream().map(RankOrder::place).collect(Collectors.toSet());
        return terminating.stream()
                .filter(pod -> !taken.contains(RankOrder.place(pod)))
                .toList();
    }
}
