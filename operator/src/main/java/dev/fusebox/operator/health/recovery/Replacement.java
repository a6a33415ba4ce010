package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.roster.PodFact;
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
     * Creates an order whose id counts it as the first of its kind for the pod's place in the workload. {@code epoch}
     * is the number of the job's attempt to run in which it is given.
     */
    static Replacement of(Rule<?, ?> rule, Rung rung, PodFact pod, Ground ground, long epoch, List<Reason> obstacles) {
        RemovalId id = new RemovalId(rung.repair.orElseThrow(), epoch, RemovalId.rankOf(pod), 1);
        return new Replacement(rule, rung, pod, new Removal(ground, id, obstacles));
    }
}
