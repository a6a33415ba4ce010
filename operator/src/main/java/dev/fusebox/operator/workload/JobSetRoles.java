package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.roster.LabelRequirement.Operator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the replicated jobs of a JobSet that form its group: the largest set that starts together. A role that runs
 * earlier or later would keep the group from ever reaching its size.
 */
final class JobSetRoles {
    private static final String ROLE = "jobset.sigs.k8s.io/replicatedjob-name";
    private static final String TRAIN_JOB_STEP = "trainer.kubeflow.org/trainjob-ancestor-step";

    private JobSetRoles() {}

    static Membership membership(Selector allPods, JsonNode spec) {
        List<JsonNode> roles = spec.path("replicatedJobs").valueStream().toList();
        boolean anyAsks = roles.stream().anyMatch(JobSetRoles::asksForGroup);
        boolean inOrder = spec.at("/startupPolicy/startupPolicyOrder").asText().equals("InOrder");
        Map<Set<JsonNode>, List<JsonNode>> stages = roles.stream()
                .filter(role -> anyAsks ? asksForGroup(role) : !optsOut(role))
                .filter(role -> podsOfJob(role).isPresent() && !isInitializer(role))
                .collect(Collectors.groupingBy(
                        role -> inOrder ? Set.of(role.path("name")) : dependencies(role),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<JsonNode> chosen = stages.values().stream()
                .reduce((earlier, later) -> size(earlier) > size(later) ? earlier : later)
                .orElse(List.of());
        List<String> names =
                chosen.stream().map(role -> role.path("name").asText()).toList();
        return Membership.sized(
                chosen.size() == roles.size() ? allPods : allPods.and(ROLE, Operator.IN, names), size(chosen));
    }

    private static long size(List<JsonNode> roles) {
        return roles.stream()
                .mapToLong(role ->
                        (long) Membership.replicas(role) * podsOfJob(role).orElse(0))
                .sum();
    }

    private static OptionalInt podsOfJob(JsonNode role) {
        return Membership.podsOfJob(role.at("/template/spec"));
    }

    private static Set<JsonNode> dependencies(JsonNode role) {
        return role.path("dependsOn").valueStream().collect(Collectors.toSet());
    }

    private static boolean isInitializer(JsonNode role) {
        return role.at("/template/metadata/labels")
                .path(TRAIN_JOB_STEP)
                .asText()
                .endsWith("initializer");
    }

    private static boolean asksForGroup(JsonNode role) {
        return podLabels(role).has(WorkloadPod.GROUP) || podLabels(role).has(WorkloadPod.RUN);
    }

    private static boolean optsOut(JsonNode role) {
        return podLabels(role).path(WorkloadPod.INJECT).asText().equals("false");
    }

    private static JsonNode podLabels(JsonNode role) {
        return role.at("/template/spec/template/metadata/labels");
    }
}
