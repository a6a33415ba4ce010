package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.Removal.Ground;
import dev.fusebox.operator.rules.RemovalId;
import java.util.List;

/**
 * The order to remove a pod of a failed job, so that its controller creates a new one. A rule of the
 * {@link RecoveryTable} gives it. The repair planner checks the permissions and the limits on repairs, and carries it
 * out.
 *
 * @param rung {@link Rung#NEW_POD}, or {@link Rung#ANOTHER_NODE} if the pod's node is to be tainted first
 * @param removal the reason and the id that the repair is recorded with, and what delays it, such as missing evidence
 */
public record Replacement(Rule<?, ?> rule, Rung rung, PodFact pod, Removal removal) implements Remedy {

    /**
     * Creates an order whose id has round 1, which means that it repeats no earlier removal. For a move to another
     * node, the repair planner corrects the round to how often in a row the node was found bad.
     *
     * @param epoch the number of the epoch in which the order is given
     */
    static Replacement of(Rule<?, ?> rule, Rung rung, PodFact pod, Ground ground, long epoch, List<Reason> obstacles) {
        RemovalId id = new RemovalId(rung.repair.orElseThrow(), epoch, RemovalId.rankOf(pod), 1);
        return new Replacement(rule, rung, pod, new Removal(ground, id, obstacles));
    }
}
