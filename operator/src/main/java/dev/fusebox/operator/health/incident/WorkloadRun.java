package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.roster.PodFact;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The run of a workload in which an incident happened. A FailureGroup outlives its workload, and the next one may have
 * the same name, so a run is known by the UIDs of its pods' owners. One of them outlasts a controller's own restart:
 * that of the JobSet, or of the StatefulSet of a LeaderWorkerSet's leaders.
 *
 * @param ids empty if the run's pods were gone when this leader took over
 */
public record WorkloadRun(Set<String> ids) {
    private static final String JOB_SET_UID = "jobset.sigs.k8s.io/jobset-uid";
    private static final String JOB_SET_ATTEMPT = "jobset.sigs.k8s.io/restart-attempt";

    static WorkloadRun of(Collection<PodFact> pods) {
        return new WorkloadRun(pods.stream().map(WorkloadRun::idOf).collect(Collectors.toSet()));
    }

    public static String idOf(PodFact pod) {
        return pod.labels()
                .getOrDefault(JOB_SET_UID, pod.owner().present() ? pod.owner().uid() : pod.uid());
    }

    /** Returns whether there are live pods, and all belong to another run. */
    boolean isSucceededBy(List<PodFact> selected) {
        return !selected.isEmpty() && selected.stream().noneMatch(this::includes);
    }

    private boolean includes(PodFact pod) {
        // Earlier releases of JobSet do not label pods with their UID.
        boolean comparable = !ids.isEmpty() && pod.labels().containsKey(JOB_SET_UID);
        boolean restarted = !pod.labels().getOrDefault(JOB_SET_ATTEMPT, "0").equals("0");
        return ids.contains(idOf(pod)) || (restarted && !comparable);
    }
}
