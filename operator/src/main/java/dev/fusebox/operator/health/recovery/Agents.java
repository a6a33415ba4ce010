package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.input.ReportedSupervisors;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.roster.PodFact;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the agents in a group's pods have told the operator, as far as the {@link RecoveryTable} asks. It only reads. */
public interface Agents {
    /** Returns the pod's reports about its supervisors, the {@code fusebox-run} processes. */
    ReportedSupervisors supervisors(PodFact pod);

    /** Returns whether the agent's release passes orders such as "exit" on to its supervisor. */
    boolean acceptsRunAdvice(PodFact pod);

    /** Returns whether the agent has ever had a stream to this leader. */
    boolean hasConnected(PodFact pod);

    /** Returns whether the agent has a stream to this leader now. */
    boolean isAttached(PodFact pod);

    /** Returns whether the agent has a stream, and has sent a message on it lately. */
    boolean isHeard(PodFact pod);

    /** Returns whether the agent reports the current epoch. */
    boolean isInEpoch(PodFact pod);

    /** Returns whether the pod has started, and the operator or the other members cannot reach its agent. */
    boolean isOutOfReach(PodFact pod);

    /** Returns whether a peer probe from one of the given UIDs reaches the pod; empty without a fresh result. */
    Optional<Boolean> isReachedBy(List<String> peers, PodFact pod);

    /** Returns when one of the given UIDs last heard the pod, if it has just reported a burn for the pod's silence. */
    Optional<Long> lastHeardNanos(List<String> peers, PodFact pod);

    Verdicts verdicts();

    /**
     * What the members have concluded about each other, by pod UID.
     *
     * @param allWell whether the epoch is intact, has all pods, and no member suspects another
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
