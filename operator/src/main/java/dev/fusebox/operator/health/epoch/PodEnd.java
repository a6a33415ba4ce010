package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.epoch.PodFactReporter.Fact;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.proto.v1.ReportedFact;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How the end of a member's pod is reported to the other members of its group, and to the user. The members' agents
 * cannot see the pod's object, but must know whether it left as planned, so that they go on, or failed, so that they
 * end the epoch. When the job cannot go on without the pod, a planned leave ends the epoch too, and is called a
 * departure.
 *
 * @param facts what the agents are told, in order
 * @param event the Kubernetes event to emit; empty if the pod is only known to be gone
 */
record PodEnd(List<Fact> facts, Optional<HealthEvent> event) {
    /** Returns the fact about a pod that is being deleted. */
    static Fact leave(String uid) {
        return new Fact(uid, ReportedFact.Kind.POD_LEFT, "pod is ending");
    }

    /**
     * Returns the end of a pod that leaves as planned although the job needs it, which ends the epoch without a
     * failure.
     */
    static PodEnd departure(PodFact pod) {
        return new PodEnd(
                List.of(new Fact(pod.uid(), ReportedFact.Kind.POD_LEFT, "pod is ending", true)),
                Optional.of(new HealthEvent.Left(pod.name())));
    }

    /** Returns the end of a pod that terminates, has finished or has failed; {@code pod} is null if it is gone. */
    static PodEnd of(String uid, @Nullable PodFact pod) {
        if (pod == null) {
            return new PodEnd(List.of(new Fact(uid, ReportedFact.Kind.POD_GONE, "its pod is gone")), Optional.empty());
        }
        if (pod.ending() || pod.failure().isEmpty()) {
            Fact fact = pod.ending() ? leave(uid) : new Fact(uid, ReportedFact.Kind.POD_LEFT, "pod has finished");
            return new PodEnd(List.of(fact), Optional.of(new HealthEvent.Left(pod.name())));
        }
        // The second fact also takes back a leave that the pod's agent has announced.
        String how = "its pod failed: " + pod.failure();
        return new PodEnd(
                List.of(
                        new Fact(uid, ReportedFact.Kind.POD_GONE, how),
                        new Fact(uid, ReportedFact.Kind.POD_FAILED, how)),
                Optional.of(new HealthEvent.Ended(pod.name(), pod.failure())));
    }

    /** Returns whether this is a planned leave that ends the epoch. */
    private boolean isDeparture() {
        return facts.getFirst().endsEpoch();
    }

    /** Returns whether this is a planned leave after which the members go on without the pod. */
    boolean isPlainLeave() {
        return facts.getFirst().kind() == ReportedFact.Kind.POD_LEFT && !isDeparture();
    }
}
