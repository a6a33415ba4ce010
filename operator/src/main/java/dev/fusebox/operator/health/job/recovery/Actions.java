package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.proto.v1.RunAdvice;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the operator is to do now to recover one job, as the {@link RecoveryTable} has decided from its rules (rows).
 * The actions are repeated at each decision until they have had their effect; only the events are given once.
 *
 * @param forFailure the replacement that a failure of the program calls for, which the next epoch waits for
 * @param forStuckJob the replacements of pods that stopped answering or cannot end (lost pods), and of those whose
 *     program shows no sign of life after a restart. They go on during a hand-over too. A pod that slows a working job
 *     is among them
 * @param commands by pod UID, the order for a command that waits for an epoch: to exit, to run as it would without
 *     Fusebox, or to keep waiting
 * @param epochWaitsFor what has to happen before the next epoch begins, as a clause for the status
 * @param probers by the UID of each pod that may be lost, the other pods that are to test whether they can reach it
 * @param releases the nodes that were tainted to move a pod away, and whose taint is to be lifted early
 * @param notes what belongs in the records of nodes
 * @param avoided the suspected nodes that a pod is to leave or has just left, and that the scheduler shall take last
 * @param withdrawnSince from when the job's entries in those records are wrong, because its program was the cause
 * @param strongest the most disruptive of the replacements and hand-overs that are due now, which the status names
 * @param matches the rows that have matched, for the operator's log
 */
public record Actions(
        Optional<Replacement> forFailure,
        List<Replacement> forStuckJob,
        Map<String, RunAdvice> commands,
        Optional<String> epochWaitsFor,
        Map<String, List<String>> probers,
        List<NodeRelease> releases,
        List<NodeNote> notes,
        List<AvoidedNode> avoided,
        Optional<Instant> withdrawnSince,
        List<HealthEvent> events,
        Optional<Remedy> strongest,
        List<Match> matches) {

    public static final Actions NONE = new Actions(
            Optional.empty(),
            List.of(),
            Map.of(),
            Optional.empty(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            List.of());

    /**
     * The order to lift a node's taint. {@code mark} is the annotation that records the move for which the node was
     * tainted.
     */
    public record NodeRelease(Rule<?, ?> rule, String node, BadNodeMark mark, Reopening reopening) {}

    /** A node to avoid. One that is not {@code urgent} has not slowed the job, and gets only what is left of the quota. */
    public record AvoidedNode(String node, boolean urgent) {}

    /** An event for the record of a node. */
    public record NodeNote(String node, Instant at, NodeRecord.What what) {}

    /**
     * A row that has matched.
     *
     * @param action what follows from the row, in words
     * @param object the name of the pod or node; empty if the action concerns the whole job
     */
    public record Match(Rule<?, ?> rule, String action, String object) {
        static Match of(Remedy remedy) {
            String pod = remedy instanceof Replacement replacement
                    ? replacement.pod().name()
                    : "";
            return new Match(remedy.rule(), remedy.words(), pod);
        }

        /** Returns the action with its object, such as {@code replace the pod train-0}. */
        public String text() {
            return (action + " " + object).strip();
        }
    }

    /**
     * Returns all replacements. If a pod has several, the repair planner, which carries them out, follows the last one.
     */
    public Stream<Replacement> replacements() {
        return Stream.concat(forFailure.stream(), forStuckJob.stream());
    }

    public boolean hasReplacements() {
        return forFailure.isPresent() || !forStuckJob.isEmpty();
    }
}
