package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.epoch.PodFactReporter.Fact;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.ReportedFact;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The end of a member's pod.
 *
 * @param event the event to emit; empty if the pod is only known to be gone
 */
record PodEnd(List<Fact> facts, Optional<HealthEvent> event) {
    /** Returns the fact about a pod that is being deleted. */
    static Fact leave(String uid) {
        return new Fact(uid, ReportedFact.Kind.POD_LEFT, "pod is ending");
    }

    /** Returns the end of a rank that leaves although the job needs it. */
    static PodEnd departure(PodFact pod) {
        return new PodEnd(
                List.of(new Fact(pod.uid(), ReportedFact.Kind.POD_LEFT, "pod is ending", true)),
                Optional.of(new HealthEvent.Left(pod.name())));
    }

    /** Returns the end of any other pod that is gone or no longer live. */
    static PodEnd of(String uid, @Nullable PodFact pod) {
        if (pod == null) {
            return new PodEnd(List.of(new Fact(uid, ReportedFact.Kind.POD_GONE, "its pod is gone")), Optional.empty());
        }
        if (pod.ending() || pod.failure().isEmpty()) {
            Fact fact = pod.ending() ? leave(uid) : new Fact(uid, ReportedFact.Kind.POD_LEFT, "pod has finished");
            return new PodEnd(List.of(fact), Optional.of(new HealthEvent.Left(pod.name())));
        }
        String how = "its pod failed: " + pod.failure();
        return new PodEnd(
                List.of(
                        new Fact(uid, ReportedFact.Kind.POD_GONE, how),
                        new Fact(uid, ReportedFact.Kind.POD_FAILED, how)),
                Optional.of(new HealthEvent.Ended(pod.name(), pod.failure())));
    }

    boolean isDeparture() {
        return facts.getFirst().endsEpoch();
    }

    /** Returns whether the members go on without the pod. */
    boolean isPlainLeave() {
        return facts.getFirst().kind() == ReportedFact.Kind.POD_LEFT && !isDeparture();
    }
}
