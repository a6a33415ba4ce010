package dev.fusebox.operator.forecast;

import dev.fusebox.operator.health.recovery.Attempt;
import dev.fusebox.operator.health.recovery.Attempts;
import dev.fusebox.operator.health.recovery.JobFailure;
import dev.fusebox.operator.health.recovery.RecoveryTable;
import dev.fusebox.operator.health.recovery.Remedy;
import dev.fusebox.operator.health.recovery.Rung;
import dev.fusebox.operator.health.recovery.WorkloadLimits;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.RemovalId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Answers the forecast's questions about a job's recovery. The forecast, in {@code status.protection}, tells users what
 * each kind of fault would do to their job. This record imagines a fault of the given pod, and asks the code that would
 * really decide, so that forecast and recovery cannot drift apart. Pure.
 */
record RecoveryQuestions(PodFact pod) {

    /**
     * Returns whether the pod would stay even if it stopped answering, because an eviction would make its whole
     * workload fail.
     */
    boolean keepsLostPod() {
        return !WorkloadLimits.survivesEvictions(pod, 1);
    }

    /**
     * Returns whether the pod would be moved to another node after two crashes on its node: first one of the pod that
     * it replaced, and then its own.
     */
    boolean leavesBadNode(Evictions evictions) {
        Attempt last = crash(2, Attempt.Suspect.of(pod));
        Attempts attempts = Attempts.EMPTY
                .with(crash(1, new Attempt.Suspect("", RemovalId.rankOf(pod), pod.node())))
                .with(last);
        JobFailure failure = new JobFailure(
                attempts,
                last,
                List.of(pod),
                Optional.empty(),
                Optional.of(new JobFailure.Suspect(pod, false, false)),
                false,
                0,
                Set.of());
        return evictions.refusal().isEmpty()
                && RecoveryTable.COMPLETE.remedyFor(failure).map(Remedy::rung).equals(Optional.of(Rung.ANOTHER_NODE));
    }

    /**
     * Returns whether the workload survives only one eviction. Leaving a bad node takes two, because Fusebox first
     * tries a new pod without tainting the node.
     */
    boolean hasOneEvictionLeft() {
        return pod.command().rules().newPod().evictionsLeft() == 1;
    }

    private static Attempt crash(long epoch, Attempt.Suspect suspect) {
        return new Attempt(
                epoch, Instant.EPOCH, Attempt.End.FAILED, Attempt.Run.NONE, Attempt.Failure.NONE, Optional.of(suspect));
    }
}
