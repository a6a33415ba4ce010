package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.rules.RemovalId;
import java.util.Optional;

/**
 * The ways in which a failed job can recover. They are ordered like the rungs of a ladder, from the mildest to the most
 * disruptive, and Fusebox takes the lowest that can help. Each knows how it is recorded, and when it has taken effect.
 * The status stores their names.
 */
public enum Rung {
    /** All commands start again, in containers that keep running. */
    RESTART("restart the commands"),

    /** A pod is evicted, and its controller creates another. */
    NEW_POD("replace the pod", RemovalId.Kind.RENEW, "the failed pod to be replaced"),

    /** The pod's node is closed before the eviction, so that the new pod lands on another node. */
    ANOTHER_NODE("move the pod", RemovalId.Kind.MOVE, "the failed pod to leave its node"),

    /** The commands exit, and the workload's controller does what it would have done without Fusebox. */
    HAND_OVER("hand the job over to its controller");

    /** The action, for the log and for messages. */
    final String words;

    /**
     * The kind under which the eviction is recorded in {@code status.repairs}; empty for a rung that evicts no pod, and
     * so needs no {@code remediation.replace}.
     */
    final Optional<RemovalId.Kind> repair;

    /** What the job's restart waits for during that repair, as a clause for the status. */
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

    /**
     * Returns whether the repair that was ordered for the pod has taken effect: the pod is terminating or gone. For
     * {@link #ANOTHER_NODE}, its node must also be closed, because the new pod could otherwise land there again.
     */
    boolean hasTakenEffect(PodFact ordered, Observation seen) {
        boolean podIsGoing = seen.livePods().stream().noneMatch(pod -> pod.uid().equals(ordered.uid()));
        return podIsGoing
                && (this != ANOTHER_NODE
                        || seen.nodes()
                                .named(ordered.node())
                                .filter(node -> node.isClosedTo(ordered))
                                .isPresent());
    }
}
