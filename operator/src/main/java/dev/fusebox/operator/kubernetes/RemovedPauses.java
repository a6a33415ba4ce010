package dev.fusebox.operator.kubernetes;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.kubernetes.readers.LabelsAndAnnotations;
import dev.fusebox.operator.status.EventReason;
import dev.fusebox.operator.status.GroupEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Warns of pauses that disappear without {@code kubectl fusebox resume}, as when a GitOps tool resets the spec. Pure. */
final class RemovedPauses {
    /** The annotation that the kubectl plugin changes when it removes pauses. */
    private static final String UNPAUSED = "fusebox.dev/unpaused";

    private RemovedPauses() {}

    static Optional<GroupEvent> between(FailureGroup before, FailureGroup after) {
        if (pauses(before).isEmpty()
                || !pauses(after).isEmpty()
                || !resumeMarks(before).equals(resumeMarks(after))) {
            return Optional.empty();
        }
        return Optional.of(new GroupEvent(
                true,
                EventReason.PAUSE_REMOVED,
                "The pause was removed without kubectl fusebox resume, and no longer blocks repairs. If Argo CD, Flux or"
                        + " kubectl apply did that, remove pauseRequests from the manifest and run kubectl fusebox pause"
                        + " again. Its reason was: " + String.join(", ", pauses(before))));
    }

    private static List<String> pauses(FailureGroup group) {
        return Optional.ofNullable(group.getSpec())
                .map(spec -> spec.remediation)
                .map(remediation -> remediation.pauseRequests)
                .orElse(List.of());
    }

    private static List<String> resumeMarks(FailureGroup group) {
        return Stream.of(UNPAUSED, GroupSpec.RESUME)
                .map(name ->
                        LabelsAndAnnotations.annotations(group.getMetadata()).getOrDefault(name, ""))
                .toList();
    }
}
