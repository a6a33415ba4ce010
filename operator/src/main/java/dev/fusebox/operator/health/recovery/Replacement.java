package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.Removal.Ground;
import dev.fusebox.operator.rules.RemovalId;
import java.util.List;

/**
 * The order to remove a pod, so that its controller creates a new one. The repair planner checks permissions and
 * budgets, and carries it out.
 *
 * @param rung {@link Rung#NEW_POD}, or {@link Rung#ANOTHER_NODE} if the pod's node is to be tainted first
 * @param removal the reason and the id that the repair is recorded with, and the obstacles that delay it
 */
public record Replacement(Rule<?, ?> rule, Rung rung, PodFact pod, Removal removal) implements Remedy {

    /** Creates the first replacement of the pod's rank on that rung in that epoch. */
    static Replacement of(Rule<?, ?> rule, Rung rung, PodFact pod, Ground ground, long epoch, List<Reason> obstacles) {
        RemovalId id = new RemovalId(rung.repair.orElseThrow(), epoch, RemovalId.rankOf(pod), 1);
        return new Replacement(rule, rung, pod, new Removal(ground, id, obstacles));
    }
}
