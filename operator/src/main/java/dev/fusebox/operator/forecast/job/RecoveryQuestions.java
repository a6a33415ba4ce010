package dev.fusebox.operator.forecast.job;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.NodeStanding;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.forecast.setup.Evictions;
import dev.fusebox.operator.health.job.recovery.Attempt;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.job.recovery.JobFailure;
import dev.fusebox.operator.health.job.recovery.RecoveryTable;
import dev.fusebox.operator.health.job.recovery.Remedy;
import dev.fusebox.operator.health.job.recovery.Rung;
import dev.fusebox.operator.health.job.recovery.Site;
import dev.fusebox.operator.health.job.recovery.WorkloadLimits;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Answers the forecast's questions about a job's recovery. The forecast, in {@code status.protection}, tells users what
 * each kind of fault would do to their job. This record imagines a fault of the given pod, and asks the code that would
 * really decide, so that forecast and recovery cannot drift apart. Pure.
 */
public record RecoveryQuestions(PodFact pod) {

    /**
     * Returns whether the pod would stay even if it stopped answering, because an eviction would make its whole
     * workload fail.
     */
    boolean keepsLostPod() {
        return !WorkloadLimits.survivesEvictions(pod, 1);
    }

    /** Returns whether the pod would be moved to another node at its second crash, in a job that restarts. */
    boolean leavesBadNode(Evictions evictions) {
        Instant second = Instant.EPOCH.plusSeconds(1);
        Attempt crash = new Attempt(
                2,
                second,
                Attempt.End.FAILED,
                Attempt.Run.NONE,
                Attempt.Failure.NONE,
                Optional.of(Attempt.Suspect.of(pod)));
        NodeStanding afterCrash = NodeStanding.of(NodeRecord.EMPTY.with(Instant.EPOCH, NodeRecord.What.CRASH, ""));
        NodeFact node = NodeFact.healthyWorker(pod.node(), afterCrash);
        JobFailure failure = new JobFailure(
                Attempts.EMPTY.with(crash),
                crash,
                List.of(pod),
                Optional.empty(),
                List.of(new Site(pod, node, false, false, false, 2)),
                List.of(),
                Optional.empty(),
                false,
                false,
                0,
                Set.of(Rung.HAND_OVER),
                RemediationPolicy.DEFAULT,
                second);
        return evictions.refusal().isEmpty()
                && RecoveryTable.COMPLETE.remedyFor(failure).map(Remedy::rung).equals(Optional.of(Rung.ANOTHER_NODE));
    }
}
