package dev.fusebox.operator.health;

import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.roster.PodDiagnosis.Kind;
import dev.fusebox.operator.roster.PodFact;
import java.util.List;
import java.util.Optional;

/** Reports a group that cannot have minMembers because pods fit no node. Not thread-safe; time is an argument. */
final class UnschedulablePods {
    /** Time for the scheduler to preempt other pods, or for an autoscaler to add a node. */
    private static final long PATIENCE_NANOS = 300_000_000_000L;

    private final Since shortage = new Since();

    /**
     * Returns the stall, once the shortage has lasted.
     *
     * @param interrupted whether the job has not resumed since a burn
     */
    Optional<Stall> update(List<PodFact> selected, int minMembers, boolean interrupted, long nowNanos) {
        List<PodFact> pending = selected.stream()
                .filter(pod -> pod.diagnosis(Kind.UNSCHEDULABLE).isPresent())
                .toList();
        boolean tooFew = !pending.isEmpty() && selected.size() - pending.size() < minMembers;
        shortage.update(tooFew, nowNanos);
        return shortage.startNanos()
                .filter(since -> nowNanos - since >= PATIENCE_NANOS)
                .map(since -> new Stall(
                        interrupted ? Stall.Kind.REPLACEMENTS_CANNOT_START : Stall.Kind.MEMBERS_CANNOT_START,
                        "The group needs " + minMembers + " members, and waits for the scheduler. "
                                + pending.getFirst().name() + ": "
                                + pending.getFirst()
                                        .diagnosis(Kind.UNSCHEDULABLE)
                                        .orElseThrow()
                                + ". Add or free a node, or change what the pods ask for."));
    }
}
