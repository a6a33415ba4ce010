package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.roster.PodDiagnosis;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.RemovalId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides when to lift a taint early. When a job's pod keeps failing on one node, Fusebox moves it: it taints the node
 * for an hour or more, and evicts the pod. These rules reopen the node before that time is over. They are rows of the
 * {@link RecoveryTable}, and the first that matches wins.
 */
enum TaintRule implements Rule<TaintRule.TaintedNode, Actions.NodeRelease> {
    /**
     * When the new pod has fitted no other node for a minute, and no unhealthy device or node condition speaks against
     * the old one, the old node is reopened. Otherwise the job would stand still for an hour beside a node that may
     * work. The minute doubles with each move that has not helped, so that an autoscaler gets time to add a node.
     */
    NO_OTHER_ROOM {
        @Override
        public Optional<Actions.NodeRelease> match(TaintedNode node) {
            long minutes = 1L << Math.max(0, node.attempts.timesTried(Rung.ANOTHER_NODE) - 1);
            return releaseIf(
                    !node.mark.hasOutsideEvidence() && node.withoutRoom.toMinutes() >= minutes,
                    node,
                    "the job finds no other room");
        }
    },

    /**
     * When the same error returns on another node, the tainted node is reopened, provided that the error came from the
     * pod that replaced the moved one, or that the job has got no further since it last failed on the tainted node.
     * Otherwise a bug would close one sound node after another: if all pods have it, the first to fail ends the others,
     * and so its node seems to be the cause.
     */
    FAILURE_FOLLOWS_JOB {
        @Override
        public Optional<Actions.NodeRelease> match(TaintedNode node) {
            List<Attempts.Entry> entries = node.attempts.entries();
            RemovalId move = node.mark.move();
            // When the operator's leader changed during the move, the failure that caused it may not be stored, so an
            // earlier one on the node stands for it.
            Optional<Attempts.Entry> lastOnNode = entries.reversed().stream()
                    .filter(entry -> entry.attempt().epoch() <= move.epoch()
                            && entry.attempt().isOn(node.name))
                    .findFirst();
            // A later attempt counts only once its remedy (next) is chosen, because reports can change it until then.
            // Its streak is longer when the job has failed again without getting further.
            boolean follows = lastOnNode.stream().anyMatch(last -> entries.stream()
                    .dropWhile(Predicate.not(last::equals))
                    .filter(later ->
                            later.next().isPresent() && !later.attempt().isOn(node.name))
                    .filter(later -> later.attempt().hasSameErrorAs(last.attempt()))
                    .anyMatch(later -> later.attempt().isOfRank(move.rank()) || later.streak() > last.streak()));
            return releaseIf(follows, node, "the job fails in the same way without it");
        }
    };

    /**
     * A node that the job has left. {@code mark} is its annotation, which records the move and its reason.
     *
     * @param withoutRoom for how long a pod of the job has fitted no node
     */
    record TaintedNode(String name, BadNodeMark mark, Attempts attempts, Duration withoutRoom) {}

    /**
     * Returns whether a pod fits no node, and a node is tainted for this job that {@link #NO_OTHER_ROOM} would reopen
     * after its wait.
     */
    static boolean awaitsRoom(Observation seen) {
        return seen.repairs().taintedNodes().values().stream().anyMatch(mark -> !mark.hasOutsideEvidence())
                && seen.livePods().stream().anyMatch(pod -> pod.diagnosis(PodDiagnosis.Kind.UNSCHEDULABLE)
                        .isPresent());
    }

    Optional<Actions.NodeRelease> releaseIf(boolean matches, TaintedNode node, String why) {
        return matches ? Optional.of(new Actions.NodeRelease(this, node.name, node.mark, why)) : Optional.empty();
    }
}
