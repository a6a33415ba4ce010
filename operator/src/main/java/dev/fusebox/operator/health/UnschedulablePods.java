package dev.fusebox.operator.health;

import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.Since;
import java.util.List;
import java.util.Optional;

/**
 * Notices that a group cannot reach {@code minMembers}, the number of pods that it needs to run, because some of its
 * pods fit no node. When that lasts, it produces a stall: the reason and message of the group's condition Stalled,
 * which asks a person to act, and quotes the scheduler. Not thread-safe; time is an argument.
 */
final class UnschedulablePods {
    /** The wait before the stall, in which the scheduler can preempt other pods, or an autoscaler can add a node. */
    private static final long PATIENCE_NANOS = 300_000_000_000L;

    private final Since shortage = new Since();

    /**
     * Returns the stall, once too few pods have been schedulable for {@link #PATIENCE_NANOS}.
     *
     * @param selected the group's pods that are neither terminating nor finished
     * @param interrupted whether the job has not resumed since a failure, so that the pending pods are replacements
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
