package dev.fusebox.operator.workload;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the pods of one workload have in common.
 *
 * @param name of the workload's object, or the values of the groupBy keys
 * @param labels the pods' labels that tell the workload, its run and its replica from others
 */
public record WorkloadKey(WorkloadKind kind, String name, Map<String, String> labels) {
    static final String REPLICA_INDEX = "leaderworkerset.sigs.k8s.io/group-index";
    static final String JOB_SET_UID = "jobset.sigs.k8s.io/jobset-uid";

    private static final String LEADER_WORKER_SET = "leaderworkerset.sigs.k8s.io/name";
    private static final String JOB_SET = "jobset.sigs.k8s.io/jobset-name";

    /** Returns the pod's workload: by the groupBy keys if it has them all, and otherwise by its controller. */
    static WorkloadKey of(WorkloadPod pod, List<String> groupBy) {
        Map<String, String> labels = pod.labels();
        if (!groupBy.isEmpty() && labels.keySet().containsAll(groupBy)) {
            return new WorkloadKey(
                    WorkloadKind.GROUP_BY,
                    groupBy.stream().map(key -> labels.getOrDefault(key, "")).collect(Collectors.joining("-")),
                    pod.labelsOf(Stream.concat(groupBy.stream(), Stream.of(WorkloadPod.GROUP))
                            .toList()));
        }
        String set = labels.get(LEADER_WORKER_SET);
        if (set != null && labels.containsKey(REPLICA_INDEX)) {
            return new WorkloadKey(
                    WorkloadKind.LEADER_WORKER_SET, set, pod.labelsOf(List.of(LEADER_WORKER_SET, REPLICA_INDEX)));
        }
        String jobs = labels.get(JOB_SET);
        if (jobs != null) {
            return new WorkloadKey(WorkloadKind.JOB_SET, jobs, pod.labelsOf(List.of(JOB_SET, JOB_SET_UID)));
        }
        WorkloadKind kind = WorkloadKind.of(pod.controller());
        return new WorkloadKey(kind, pod.controller().name(), pod.labelsOf(kind.keyLabels()));
    }
}
