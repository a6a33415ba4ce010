package dev.fusebox.operator.health;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankOrder;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.health.incident.WorkloadRun;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.model.Fuse;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the terminating pods that hold up a job, because their controller has not created a replacement. A pod on a
 * dead node can stay terminating for ever, and some controllers wait for it. The operator reports these pods in the
 * condition Stalled.
 *
 * <p>Whether a controller waits depends on settings that the operator cannot read. So this class infers it from the
 * group's other pods: a terminating pod is missed when the group is incomplete without it. Not thread-safe.
 */
final class UnreplacedPods {
    /** UIDs of the terminating pods without which the group has already run with enough members and no failure. */
    private final Set<String> replaced = new HashSet<>();

    /**
     * Returns the terminating pods that the group misses, sorted by name.
     *
     * <p>When the workload is suspended or has finished, and no pod is meant to run, none is missed. A job may also
     * recover while an old pod is still terminating, and later lose all its other pods. The old pod is then missed only
     * if there was another failure, because otherwise the job may just have been suspended.
     *
     * @param fuse the state of the group's current epoch
     * @param interrupted whether the job has not resumed since a failure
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

    /** Returns the terminating pods that the other pods do not make up for. */
    private static List<PodFact> withoutReplacement(List<PodFact> terminating, GroupPods pods, GroupSpec spec) {
        // A pod that has succeeded counts only if it belongs to the same job as a terminating pod, because a group can
        // still select the pods of an earlier job of the same name.
        Set<String> runs = terminating.stream().map(WorkloadRun::idOf).collect(Collectors.toSet());
        List<PodFact> others = pods.all().stream()
                .filter(spec::selects)
                .filter(pod -> pod.live() || (pod.hasSucceeded() && runs.contains(WorkloadRun.idOf(pod))))
                .toList();
        // When the workload has all its replicas, only a gap in a StatefulSet's ordinals needs a replacement. A
        // StatefulSet shrinks from its highest ordinal, so it wants a lower one back.
        if (others.size() >= pods.wanted().orElse(Integer.MAX_VALUE)) {
            return RankOrder.gaps(terminating, others);
        }
        if (others.size() < spec.minMembers()) {
            return terminating;
        }
        // A minMembers above the default declares that so many pods are enough. At the default the group needs all its
        // pods, so a pod is missed while no other has the index that its controller gave it, such as a Job's completion
        // index. A DaemonSet's pod is missed while no other has its node.
        if (spec.minMembers() > GroupSpec.DEFAULT_MIN_MEMBERS) {
            return List.of();
        }
        Set<List<String>> taken = others.stream().map(UnreplacedPods::place).collect(Collectors.toSet());
        return terminating.stream().filter(pod -> !taken.contains(place(pod))).toList();
    }

    private static List<String> place(PodFact pod) {
        return pod.owner().isDaemonSet() ? List.of(pod.node()) : RankOrder.place(pod);
    }
}
