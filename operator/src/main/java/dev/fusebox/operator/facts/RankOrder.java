package dev.fusebox.operator.facts;

import dev.fusebox.proto.v1.RosterMember;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Sorts pods as their controller numbers them. Pods with the same number are sorted by name, which is already the order
 * of a StatefulSet, a LeaderWorkerSet and a PyTorchJob. It is not that of a JobSet's roles, or of an Indexed Job whose
 * name is cut to make room for the index. Pure.
 */
public final class RankOrder {
    private static final String JOB_INDEX = "jobset.sigs.k8s.io/job-global-index";
    private static final String POD_INDEX = "batch.kubernetes.io/job-completion-index";
    private static final String ORDINAL = "apps.kubernetes.io/pod-index";
    private static final Pattern INDEX = Pattern.compile("[0-9]{1,6}");
    private static final long INDEXES = 1_000_000;

    /** The labels that give a pod its place in a workload. Its replacement has the same values. */
    private static final List<String> PLACE_LABELS = List.of(
            "statefulset.kubernetes.io/pod-name",
            POD_INDEX,
            JOB_INDEX,
            "training.kubeflow.org/replica-type",
            "training.kubeflow.org/replica-index",
            "volcano.sh/task-spec",
            "volcano.sh/task-index");

    private RankOrder() {}

    /** Returns what a pod has in common with its replacement. Pods that their controller does not number share a place. */
    public static List<String> place(PodFact pod) {
        return PLACE_LABELS.stream()
                .map(label -> pod.labels().getOrDefault(label, ""))
                .toList();
    }

    /** Returns a number from 1 that depends on this pod alone. An absent or invalid index counts as 0. */
    public static long of(PodFact pod) {
        return 1 + index(pod, JOB_INDEX) * INDEXES + index(pod, POD_INDEX);
    }

    /** Returns the pod's entry in a roster of that group, from which {@code fusebox-run} works out its rank. */
    public static RosterMember member(PodFact pod, GroupSpec spec, long joinedRevision) {
        return RosterMember.newBuilder()
                .setId(pod.uid())
                .setName(pod.name())
                .setAddress(pod.peerAddress())
                .setTls(pod.peerTls())
                .setNode(pod.node())
                .setZone(pod.zone())
                .setRankOrder(spec.controllerRanks() ? of(pod) : 0)
                .setJoinedRevision(joinedRevision)
                .build();
    }

    /**
     * Returns the terminating pods of StatefulSets that have a lower ordinal than a live one. A StatefulSet shrinks from
     * its highest ordinal, so it wants those back, even if the pods that it has yet to remove make up its replicas.
     */
    public static List<PodFact> gaps(List<PodFact> terminating, List<PodFact> live) {
        return terminating.stream()
                .filter(pod -> live.stream()
                        .anyMatch(other ->
                                pod.owner().equals(other.owner()) && index(pod, ORDINAL) < index(other, ORDINAL)))
                .toList();
    }

    private static long index(PodFact pod, String label) {
        String value = pod.labels().getOrDefault(label, "");
        return INDEX.matcher(value).matches() ? Long.parseLong(value) : 0;
    }
}
