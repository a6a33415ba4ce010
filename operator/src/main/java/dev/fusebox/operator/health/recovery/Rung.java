package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.RemovalId;
import java.util.Optional;

/**
 * The rungs of the ladder: the ways in which a job can recover, from the mildest to the most disruptive. Each knows
 * how it is recorded, and when it has taken effect. The status stores their names.
 */
public enum Rung {
    /** All commands start again, in containers that keep running. */
    RESTART("restart the commands"),

    /** A pod is evicted, and its controller creates another. */
    NEW_POD("replace the pod", RemovalId.Kind.RENEW, "the failed pod to be replaced"),

    /** The pod's node is tainted before the eviction, so that the new pod lands on another node. */
    ANOTHER_NODE("move the pod", RemovalId.Kind.MOVE, "the failed pod to leave its node"),

    /** The commands exit, and the workload's controller does what it would have done without Fusebox. */
    HAND_OVER("hand the job over to its controller");

    /** The action, for the log and for messages. */
    final String words;

    /** The kind of repair that the planner records; empty for a rung that needs no repair, and so no permission. */
    final Optional<RemovalId.Kind> repair;

    /** What the next epoch waits for during that repair, as a clause for the status. */
    final String awaited;

    Rung(String words) {
        this.words = words;
        this.repair = Optional.empty();
        this.awaited = "";
    }

    Rung(String words, RemovalId.Kind repair, String awaited) {
        this.words = words;
        this.repair = Optional.of(repair);
        this.awaited = awaited;
    }

    /** Returns whether the repair that was ordered for the pod has taken effect. */
    boolean hasTakenEffect(PodFact ordered, Observation seen) {
        boolean podIsGoing = seen.livePods().stream().noneMatch(pod -> pod.uid().equals(ordered.uid()));
        return podIsGoing
                && (this != ANOTHER_NODE
                        || seen.nodes()
                                .named(ordered.node())
                                .filter(NodeFact::tainted)
                                .isPresent());
    }
}
