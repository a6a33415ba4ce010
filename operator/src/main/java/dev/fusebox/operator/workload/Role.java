package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.LabelRequirement.Operator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A pod template of a workload.
 *
 * @param labels those of its pods
 * @param stage equal for the roles that start together
 */
record Role(String name, long pods, JsonNode labels, Object stage) {
    /**
     * Returns the roles that form the group: the largest set that starts together. A role that runs earlier or later would
     * keep the group from ever reaching its size. If any role asks for a group, only those count.
     */
    static List<Role> together(List<Role> roles, Predicate<Role> eligible) {
        boolean anyAsks = roles.stream().anyMatch(Role::asksForGroup);
        return roles.stream()
                .filter(role -> anyAsks ? role.asksForGroup() : !role.optsOut())
                .filter(eligible)
                .collect(Collectors.groupingBy(Role::stage, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .reduce((earlier, later) -> size(earlier) > size(later) ? earlier : later)
                .orElse(List.of());
    }

    /** Returns the membership of the chosen roles, among that many. */
    static Membership membership(Workload workload, List<Role> chosen, int roles) {
        Selector all = Selector.of(workload.key().labels());
        List<String> names = chosen.stream().map(Role::name).toList();
        return Membership.sized(
                chosen.size() == roles ? all : all.and(workload.key().kind().roleLabel(), Operator.IN, names),
                size(chosen));
    }

    static long size(List<Role> roles) {
        return roles.stream().mapToLong(Role::pods).sum();
    }

    private boolean asksForGroup() {
        return labels.has(WorkloadPod.GROUP) || labels.has(WorkloadPod.RUN);
    }

    private boolean optsOut() {
        return labels.path(WorkloadPod.INJECT).asText().equals("false");
    }
}
