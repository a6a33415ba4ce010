package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Says why a pod with an agent has no node, in the scheduler's words, and what the agent may add to that. Pure. */
final class SchedulingDiagnosis {
    private static final int MAX_QUOTE = 400;
    private static final String REMOVE_RULE =
            "label the pod template fusebox.dev/restart-in-place=false, or remove the restart rule from the snippet";

    private SchedulingDiagnosis() {}

    static Optional<PodDiagnosis> of(Pod pod, PodStatus status, boolean restartsInPlace) {
        if (!pod.getSpec().getSchedulingGates().isEmpty()) {
            String gate = pod.getSpec().getSchedulingGates().getFirst().getName();
            return Optional.of(new PodDiagnosis(Kind.GATED, "held back by the scheduling gate " + gate));
        }
        return status.getConditions().stream()
                .filter(c -> c.getType().equals("PodScheduled") && "Unschedulable".equals(c.getReason()))
                .map(c -> Objects.requireNonNullElse(c.getMessage(), ""))
                .map(said -> new PodDiagnosis(
                        Kind.UNSCHEDULABLE, "no node fits" + quote(said) + hint(pod, said, restartsInPlace)))
                .findFirst();
    }

    /** Leaves out the part about preemption, which counts the same nodes again. */
    private static String quote(String said) {
        String cause = said.replaceAll("\\s+", " ")
                .replaceFirst(",? preemption: .*", "")
                .replaceAll("\\P{Print}", "?")
                .strip();
        String shown =
                cause.length() > MAX_QUOTE ? cause.substring(0, MAX_QUOTE) + "..." : cause.replaceFirst("\\.$", "");
        return shown.isEmpty() ? "" : "; the scheduler says \"" + shown + "\"";
    }

    private static String hint(Pod pod, String said, boolean restartsInPlace) {
        if (restartsInPlace && said.contains(" features")) {
            return ". The agent's rule RestartAllContainers excludes nodes before Kubernetes 1.36; " + REMOVE_RULE;
        }
        if (said.contains("Insufficient cpu") || said.contains("Insufficient memory")) {
            return isAdmittedByKueue(pod)
                    ? ". Kueue does not count an injected agent's requests; put the snippet in the pod template, or leave room"
                    : "";
        }
        return restartsInPlace ? ". If the cluster autoscaler does not grow an empty node pool, " + REMOVE_RULE : "";
    }

    private static boolean isAdmittedByKueue(Pod pod) {
        return Stream.of(
                        LabelsAndAnnotations.labels(pod.getMetadata()),
                        LabelsAndAnnotations.annotations(pod.getMetadata()))
                .flatMap(map -> map.keySet().stream())
                .anyMatch(key -> key.startsWith("kueue.x-k8s.io/"));
    }
}
