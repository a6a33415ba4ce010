package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.Owner;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The number of pods that a StatefulSet or a Deployment wants.
 *
 * @param labels those of its pod template
 */
public record WantedReplicas(String kind, String name, Map<String, String> labels, int replicas) {
    /** The kinds, all of {@code apps/v1}. */
    public static final List<String> KINDS = List.of("StatefulSet", "Deployment");

    /** Reads a workload of that kind. One that is being deleted wants no pod. */
    public static WantedReplicas of(String kind, JsonNode workload) {
        return new WantedReplicas(
                kind,
                workload.at("/metadata/name").asText(),
                workload.at("/spec/template/metadata/labels")
                        .propertyStream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, label -> label.getValue().asText())),
                workload.path("metadata").hasNonNull("deletionTimestamp")
                        ? 0
                        : Membership.replicas(workload.path("spec")));
    }

    /** Returns the listed workloads, with those that were read later in their places. */
    public static List<WantedReplicas> updated(List<WantedReplicas> listed, List<WantedReplicas> later) {
        return Stream.concat(
                        later.stream(),
                        listed.stream()
                                .filter(old -> later.stream()
                                        .noneMatch(
                                                newer -> newer.kind.equals(old.kind) && newer.name.equals(old.name))))
                .toList();
    }

    /** Returns whether the owner is of one of the {@link #KINDS}. */
    public static boolean isKnownFor(Owner owner) {
        return owner.apiVersion().equals("apps/v1") && KINDS.contains(owner.kind());
    }

    /**
     * Returns the sum over the workloads whose every pod the selector selects. It is empty if there is none, or if a
     * selected pod has another owner.
     */
    public static OptionalInt sum(Selector selector, List<Owner> owners, List<WantedReplicas> workloads) {
        List<WantedReplicas> selected = workloads.stream()
                .filter(workload -> selector.selectsLabels(workload.labels))
                .toList();
        boolean complete = owners.stream()
                .allMatch(owner -> selected.stream()
                        .anyMatch(
                                workload -> workload.kind.equals(owner.kind()) && workload.name.equals(owner.name())));
        return selected.isEmpty() || !complete
                ? OptionalInt.empty()
                : OptionalInt.of(
                        selected.stream().mapToInt(WantedReplicas::replicas).sum());
    }
}
