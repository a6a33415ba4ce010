package dev.fusebox.operator.workload;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The unfinished pods of a namespace, and the groups that select them. Not thread-safe. */
public final class NamespaceView {
    private final List<WorkloadPod> pods;
    private final Map<String, List<ExistingGroup>> groupsByPod = new HashMap<>();

    /** By label key and value. Without it, a thousand jobs would cost two million comparisons for each view. */
    private final Map<String, Map<String, List<WorkloadPod>>> podsByLabel = new HashMap<>();

    /** Matches the pods to the groups. */
    public NamespaceView(List<WorkloadPod> pods, List<ExistingGroup> groups) {
        this.pods = pods;
        for (ExistingGroup group : groups) {
            selectedBy(group.selector())
                    .forEach(pod -> groupsByPod
                            .computeIfAbsent(pod.name(), name -> new ArrayList<>(1))
                            .add(group));
        }
    }

    /** Returns the pods that the selector selects. */
    public List<WorkloadPod> selectedBy(Selector selector) {
        return selector.labels().entrySet().stream()
                .map(label -> podsByLabel
                        .computeIfAbsent(label.getKey(), this::byValue)
                        .getOrDefault(label.getValue(), List.of()))
                .min(Comparator.comparingInt(List::size))
                .orElse(pods)
                .stream()
                .filter(selector::selects)
                .toList();
    }

    List<WorkloadPod> pods() {
        return pods;
    }

    List<ExistingGroup> groupsOf(WorkloadPod pod) {
        return groupsByPod.getOrDefault(pod.name(), List.of());
    }

    private Map<String, List<WorkloadPod>> byValue(String key) {
        return pods.stream().collect(Collectors.groupingBy(pod -> pod.labels().getOrDefault(key, "")));
    }
}
