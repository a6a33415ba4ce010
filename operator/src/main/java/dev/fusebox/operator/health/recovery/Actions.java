package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the {@link RecoveryTable} wants done now. The actions are repeated at each decision until they have had their
 * effect; only the events are given once.
 *
 * @param forFailure the replacement that a failure of the program calls for, which the next epoch waits for
 * @param forStuckJob the replacements of lost or lifeless pods, which go on during a hand-over too
 * @param commands by pod UID, the commands that are to exit, to run without their group, or to keep waiting
 * @param epochWaitsFor what has to happen before the next epoch begins, as a clause for the status
 * @param probers by the UID of each pod that may be lost, the members that are to send it peer probes
 * @param releases the tainted nodes that are to be reopened before their time
 * @param strongest of the replacements and hand-overs that are due now, the first on the highest rung
 * @param matches the rows that have matched, for the operator's log
 */
public record Actions(
        Optional<Replacement> forFailure,
        List<Replacement> forStuckJob,
        Map<String, RunAdvice> commands,
        Optional<String> epochWaitsFor,
        Map<String, List<String>> probers,
        List<NodeRelease> releases,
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
            Optional.empty(),
            List.of());

    /** The order to lift the taint with this mark. {@code why} is a clause for the event. */
    public record NodeRelease(Rule<?, ?> rule, String node, BadNodeMark mark, String why) {}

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
            return new Match(remedy.rule(), remedy.rung().words, pod);
        }

        /** Returns the action with its object, such as {@code replace the pod train-0}. */
        public String text() {
            return (action + " " + object).strip();
        }
    }

    /** Returns all replacements. If a pod has several, the planner follows the last one. */
    public Stream<Replacement> replacements() {
        return Stream.concat(forFailure.stream(), forStuckJob.stream());
    }

    public boolean hasReplacements() {
        return forFailure.isPresent() || !forStuckJob.isEmpty();
    }
}
