package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.ReportedSupervisors;
import dev.fusebox.operator.health.model.Case;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a job's agents have told the operator, as far as the {@link RecoveryTable} needs it to decide how the job
 * recovers. It only reads.
 *
 * <p>Each agent keeps a gRPC stream to the operator's leader. Within an epoch, the agents also watch each other by
 * heartbeats. A verdict is their conclusion that a pod (a member) has failed, and burns the epoch.
 */
public interface Agents {
    /** Returns the pod's reports about its supervisors. */
    ReportedSupervisors supervisors(PodFact pod);

    /** Returns whether some pod of the job has an agent older than 0.6.0. */
    boolean anyIsOld();

    /** Returns whether the agent has ever had a stream to this leader. */
    boolean hasConnected(PodFact pod);

    /** Returns whether the agent has a stream to this leader now. */
    boolean isAttached(PodFact pod);

    /** Returns whether the agent has a stream, and has sent a message on it lately. */
    boolean isHeard(PodFact pod);

    /** Returns whether the agent reports the current epoch. */
    boolean isInEpoch(PodFact pod);

    /** Returns whether the agent has last reported that its pod is unready, because its server waits for a member. */
    boolean holdsServerOut(PodFact pod);

    /** Returns whether the pod has started, and the operator or the other members cannot reach its agent. */
    boolean isOutOfReach(PodFact pod);

    /**
     * Returns whether one of the given peers, by UID, reached the pod when asked to test that; empty without a fresh
     * result.
     */
    Optional<Boolean> isReachedBy(List<String> peers, PodFact pod);

    /**
     * Returns the last time at which any of the given peers, by UID, heard the pod. The time comes from a peer's report
     * that the epoch has ended because the pod fell silent, so it is empty if no peer has made such a report lately.
     */
    Optional<Long> lastHeardNanos(List<String> peers, PodFact pod);

    Verdicts verdicts();

    /**
     * What the members have concluded about each other, by pod UID.
     *
     * @param allWell whether the epoch runs without a failure, has all pods, and no member suspects another
     * @param watched the members whose heartbeats arrive at their peers
     * @param cases the verdicts against members that have not come back
     * @param accused the members with such a verdict, and those that never answered in this epoch
     * @param lastBurn when an epoch last ended
     */
    record Verdicts(
            boolean allWell, Set<String> watched, List<Case> cases, Set<String> accused, Optional<Instant> lastBurn) {
        public static final Verdicts NONE = new Verdicts(false, Set.of(), List.of(), Set.of(), Optional.empty());
    }
}
