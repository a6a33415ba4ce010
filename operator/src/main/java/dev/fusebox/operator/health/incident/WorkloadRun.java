package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.facts.PodFact;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells whether pods belong to the same job as earlier ones, or to a job that was created again under the same name. A
 * FailureGroup can outlive its workload, and the failures of the old job must not count against the new one.
 *
 * <p>A run is one such job from its creation to its deletion, and is identified by the UIDs of its pods' owners. When a
 * controller restarts its job by recreating all pods, the run goes on, because one of those UIDs stays: that of the
 * JobSet, or of the StatefulSet of a LeaderWorkerSet's leaders.
 *
 * @param ids the {@linkplain #idOf ids} of the run's pods; empty if the pods were gone when this replica of the
 *     operator became the leader
 */
public record WorkloadRun(Set<String> ids) {
    private static final String JOB_SET_UID = "jobset.sigs.k8s.io/jobset-uid";
    private static final String JOB_SET_ATTEMPT = "jobset.sigs.k8s.io/restart-attempt";

    static WorkloadRun of(Collection<PodFact> pods) {
        return new WorkloadRun(pods.stream().map(WorkloadRun::idOf).collect(Collectors.toSet()));
    }

    /** Returns the UID of the pod's JobSet, or else of its owner, or else of the pod itself. */
    public static String idOf(PodFact pod) {
        return pod.labels()
                .getOrDefault(JOB_SET_UID, pod.owner().present() ? pod.owner().uid() : pod.uid());
    }

    /** Returns whether another run has taken this one's place: there are live pods, and none belongs to this run. */
    boolean isSucceededBy(List<PodFact> selected) {
        return !selected.isEmpty() && selected.stream().noneMatch(this::includes);
    }

    private boolean includes(PodFact pod) {
        // A JobSet recreates its Jobs at a restart, so only its own UID can be compared. When that is not possible,
        // because an earlier release of JobSet does not label pods with it or this run's ids are unknown, a pod of a
        // restarted JobSet counts as part of this run, since a newly created JobSet would begin at attempt 0.
        boolean comparable = !ids.isEmpty() && pod.labels().containsKey(JOB_SET_UID);
        boolean restarted = !pod.labels().getOrDefault(JOB_SET_ATTEMPT, "0").equals("0");
        return ids.contains(idOf(pod)) || (restarted && !comparable);
    }
}
