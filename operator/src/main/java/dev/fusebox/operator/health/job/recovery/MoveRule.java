package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.rules.Removal.Ground;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Decides whether a pod leaves its node before the job restarts. Each constant is one rule (row) of the
 * {@link RecoveryTable}, and the first that matches wins. Evidence from outside the job comes first, and applies no
 * matter what has ended the epoch. When it concerns several pods, they leave one after the other.
 *
 * <p>A pod <em>moves</em> by an eviction from a node that is closed to new pods. Fusebox taints the node for that,
 * unless another tool has closed it. A row is skipped if its remedy is {@linkplain JobFailure#barred barred}, if the
 * pod {@linkplain Site#canLeave cannot leave}, or if a pod has lately left that node and found no other.
 */
enum MoveRule implements Rule<JobFailure, Remedy> {
    /** The kubelet reports a pod's device as unhealthy, so the pod moves. Otherwise the job would fail on it again. */
    UNHEALTHY_DEVICE {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return move(
                    failure,
                    Ground.UNHEALTHY_DEVICE,
                    failure.membersAndSuspects()
                            .filter(site -> site.pod().containers().unhealthyDevice()));
        }
    },

    /**
     * A pod's node has one of the group's {@code nodeConditions}, so the pod moves. Otherwise the job would stay on a
     * node that a health checker has found faulty.
     */
    NODE_CONDITION {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return move(
                    failure, Ground.NODE_CONDITION, failure.membersAndSuspects().filter(Site::hasListedCondition));
        }
    },

    /**
     * A pod's node has a known taint for a fault, for maintenance or for its removal, so the pod moves. Otherwise the
     * job would load again only to lose that node. A pod that tolerates the taint is meant to stay.
     */
    NODE_TAINT {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return move(
                    failure,
                    Ground.NODE_TAINT,
                    failure.members().stream()
                            .filter(site -> site.node().closure() != NodeFact.Closure.NONE && site.isClosed()));
        }
    },

    /**
     * The failure points to a node that has already had one, of this job or of another, so the pod moves. Otherwise
     * each job would find out anew that the node is broken. When a connection between two pods has failed, both are
     * suspects. The one whose node has more failures moves, or in a tie the one that has run less often.
     */
    SECOND_FAILURE_ON_NODE {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            ToLongFunction<Site> earlier = site ->
                    site.node().record().failuresBefore(failure.attempt().at());
            Stream<Site> accused = failure.suspects().stream()
                    .filter(site -> earlier.applyAsLong(site) > 0 || hasJustFailedBefore(failure, site))
                    .sorted(Comparator.comparingLong(earlier).reversed().thenComparingInt(Site::starts));
            return move(failure, Ground.REPEATED_FAILURE, accused).filter(_ -> mayTryAnotherPod(failure));
        }
    },

    /**
     * The job has failed, so a pod leaves a node that a cordon or a taint has closed. Otherwise the job would stay on a
     * node that was closed because it is slow, or for that very fault. A node may be cordoned only to empty it, and
     * Fusebox cannot reopen it if the pod finds no other. So a first failure is enough only if the job would leave the
     * node without Fusebox too.
     */
    CLOSED_NODE {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            boolean isFirstRemedy = failure.isOfProgram() && failure.hasLedTo(Rung.RESTART);
            Stream<Site> closed = failure.members().stream()
                    .filter(site ->
                            site.isClosed() && (failsAgain(failure) || (isFirstRemedy && site.wouldLeaveAnyway())));
            return move(failure, Ground.CLOSED_NODE, closed).filter(_ -> mayTryAnotherPod(failure));
        }
    },

    /**
     * A pod has caused a second failure without progress, and does not move, so it is replaced once. Otherwise a fault
     * in the pod itself, such as a dead mount or a leftover lock, would survive each restart of its command. On a
     * closed node it stays, because its successor could not come back.
     */
    SECOND_FAILURE_IN_POD {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return failure.suspects().stream()
                    .filter(site -> !site.isClosed() && !site.backsOff())
                    .map(Site::pod)
                    .filter(pod -> pod.live() && WorkloadLimits.survivesEvictions(pod, 1))
                    .filter(pod -> failure.stretch().failuresOf(pod).count() > 1
                            && failure.stretch().evictions() == 0)
                    .findFirst()
                    .map(pod -> Replacement.of(
                            this,
                            Rung.NEW_POD,
                            pod,
                            Ground.RESTART_FAILED,
                            failure.attempt().epoch(),
                            List.of()));
        }
    };

    /** When this many evictions have brought no progress, the next is unlikely to. */
    private static final int MAX_EVICTIONS = 3;

    /** A node's record shows a failure only after a write to the API server, and counts in whole seconds. */
    private static final int RECORD_LAG_SECONDS = 3;

    /** Returns whether the pod has caused an earlier failure that is too recent for its node's record. */
    static boolean hasJustFailedBefore(JobFailure failure, Site site) {
        return failure.stretch()
                        .failuresOf(site.pod())
                        .filter(one -> one.at()
                                .plusSeconds(RECORD_LAG_SECONDS)
                                .isAfter(failure.attempt().at()))
                        .count()
                > 1;
    }

    /** Moves the first of these pods that can leave. */
    Optional<Remedy> move(JobFailure failure, Ground ground, Stream<Site> sites) {
        return sites.filter(site -> site.canLeave() && !site.backsOff())
                .findFirst()
                .map(site -> Replacement.of(
                        this,
                        Rung.ANOTHER_NODE,
                        site.pod(),
                        ground,
                        failure.attempt().epoch(),
                        List.of()));
    }

    /**
     * Returns whether this attempt and an earlier one since the last progress have failed, or hung while the others
     * waited for one pod, and this one has led to no eviction yet.
     */
    static boolean failsAgain(JobFailure failure) {
        Predicate<Attempt> failed =
                one -> one.end() == Attempt.End.FAILED || one.suspect().isPresent();
        return failed.test(failure.attempt())
                && failure.hasLedTo(Rung.RESTART)
                && failure.stretch().attempts().filter(failed).count() > 1;
    }

    static boolean mayTryAnotherPod(JobFailure failure) {
        Stretch stretch = failure.stretch();
        return stretch.evictions() < MAX_EVICTIONS && !stretch.pointsToProgram();
    }
}
