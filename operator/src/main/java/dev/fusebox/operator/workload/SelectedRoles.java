package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The part of one workload that a hand-written group selects.
 *
 * @param pods those that the group selects, and that have an agent
 */
public record SelectedRoles(Selector selector, WorkloadKey key, List<WorkloadPod> pods) {
    /** The labels by which a controller tells the pods of one role apart. */
    private static final Pattern OF_ONE_POD = Pattern.compile("(index|pod-name)$");

    private static final Pattern OF_ONE_JOB = Pattern.compile("(job-name|job-key|controller-uid)$");

    /** Sorts the group's pods into their workloads. */
    public static List<SelectedRoles> of(Selector selector, List<WorkloadPod> selected) {
        return selected.stream()
                .filter(pod -> pod.injected() && !pod.ending())
                .collect(Collectors.groupingBy(pod -> WorkloadKey.of(pod, List.of())))
                .entrySet()
                .stream()
                .map(each -> new SelectedRoles(selector, each.getKey(), each.getValue()))
                .toList();
    }

    /** Returns false if the workload's object cannot tell the size, as when the selector takes only some pods of a role. */
    public boolean hasStatedSize() {
        return key.kind().isKnown()
                && selector.keys()
                        .noneMatch(label -> OF_ONE_POD.matcher(label).find()
                                || (key.kind() == WorkloadKind.JOB_SET
                                        && OF_ONE_JOB.matcher(label).find()));
    }

    /**
     * Returns the number of pods in the selected roles; empty if the object does not state it. A role that has no pod at
     * the moment counts if it starts together with the others, runs {@code fusebox-run}, and would be selected.
     */
    public OptionalInt size(JsonNode object) {
        WorkloadAdapter adapter = key.kind().adapter(object);
        Set<String> names = pods.stream().map(this::roleOf).collect(Collectors.toSet());
        List<Role> all = adapter.roles();
        List<Role> present =
                all.stream().filter(role -> names.contains(role.name())).toList();
        if (present.size() < names.size() || present.stream().anyMatch(role -> role.pods() == 0)) {
            return OptionalInt.empty();
        }
        long size = Role.size(all.stream()
                .filter(role -> names.contains(role.name())
                        || (role.stage().equals(present.getFirst().stage())
                                && adapter.roleSpec(role.name()).toString().contains("fusebox-run")
                                && selector.selectsLabels(labelsIn(role, present))))
                .toList());
        return OptionalInt.of(Math.clamp(size, 0, Short.MAX_VALUE));
    }

    /** Returns the labels that a pod of the role would have: those of its template, and those that the controller adds. */
    private Map<String, String> labelsIn(Role role, List<Role> present) {
        Map<String, String> labels = new HashMap<>(pods.getFirst().labels());
        present.forEach(other -> other.labels().forEachEntry((name, value) -> labels.remove(name)));
        role.labels().forEachEntry((name, value) -> labels.put(name, value.asText()));
        labels.put(key.kind().roleLabel(), role.name());
        return labels;
    }

    private String roleOf(WorkloadPod pod) {
        return pod.labels().getOrDefault(key.kind().roleLabel(), "");
    }
}
