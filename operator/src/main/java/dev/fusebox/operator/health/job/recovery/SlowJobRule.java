package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.NodeStanding.Avoidance;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.Restarts;
import dev.fusebox.operator.health.job.pace.Departures;
import dev.fusebox.operator.rules.Removal.Ground;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Decides whether a job that works is interrupted, so that a pod leaves a node that slows it down. The constant is a rule
 * (row) of the {@link RecoveryTable}.
 *
 * <p>Such a node still works, so it is only <em>avoided</em>: the scheduler takes it last. When the new pod fits no other
 * node, it comes back, and the job goes on slowly instead of waiting.
 */
enum SlowJobRule implements Rule<Observation, Replacement> {
    /**
     * The job has lost more to a slowdown than a restart and its unsaved work would cost, so a pod leaves its suspected
     * node. Waiting for that price bounds the harm if the slowdown passes, or has another cause. When the unsaved work
     * is unknown, the job is never interrupted, because its program may not save at all.
     */
    SLOW_NODE {
        @Override
        public Optional<Replacement> match(Observation seen) {
            return leaving(seen)
                    .filter(_ -> seen.isIntact() && seen.agents().verdicts().allWell())
                    .filter(candidate -> candidate.gainSeconds().stream()
                            .anyMatch(gain -> unsavedSeconds(seen).stream().anyMatch(unsaved -> gain > unsaved)))
                    .map(candidate -> Replacement.of(
                            this,
                            Rung.NEW_POD,
                            candidate.pod(),
                            Ground.SLOW_NODE,
                            seen.epoch().number(),
                            List.of()));
        }
    };

    /** Returns the one pod whose node is to be avoided now, so that it can leave. */
    private static Optional<Departures.Candidate> next(Observation seen) {
        return seen.departures().candidates().stream()
                .filter(candidate -> canLeave(candidate.pod(), seen))
                .findFirst();
    }

    /** Returns the nodes to avoid for the sake of a pod that is to leave, or has just left. */
    static List<Actions.AvoidedNode> avoided(Observation seen) {
        return Stream.concat(
                        next(seen).stream()
                                .map(one -> new Actions.AvoidedNode(
                                        one.pod().node(), one.gainSeconds().isPresent())),
                        seen.departures().left().stream().sorted().map(node -> new Actions.AvoidedNode(node, true)))
                .toList();
    }

    /** Returns that pod once its node is avoided, because the new pod would otherwise land there again. */
    static Optional<Departures.Candidate> leaving(Observation seen) {
        return next(seen)
                .filter(candidate -> seen.nodes()
                        .named(candidate.pod().node())
                        .filter(node ->
                                node.standing().avoidance() == Avoidance.AVOIDED || node.isClosedTo(candidate.pod()))
                        .isPresent());
    }

    private static boolean canLeave(PodFact pod, Observation seen) {
        return seen.mayReplacePods()
                && seen.spec().reformsAutomatically()
                && seen.commands().restarts() == Restarts.ALLOWED
                && seen.livePods().stream().allMatch(seen.commands()::isSupervised)
                && !pod.excluded()
                && seen.nodes()
                        .named(pod.node())
                        .filter(node -> node.excluded() || node.controlPlane())
                        .isEmpty()
                && WorkloadLimits.canLeaveNode(pod);
    }

    private static OptionalInt unsavedSeconds(Observation seen) {
        boolean allSave = seen.livePods().stream()
                .allMatch(pod -> seen.commands()
                        .reports(pod)
                        .anyMatch(report -> report.getOptions().getSaveWithinMilliseconds() > 0));
        return allSave ? OptionalInt.of(0) : seen.spec().remediation().unsavedWorkSeconds();
    }
}
