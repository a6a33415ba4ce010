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

    static Replacement newPod(Rule<?, ?> rule, PodFact pod, Ground ground, long epoch) {
        RemovalId id = new RemovalId(RemovalId.Kind.RENEW, epoch, RemovalId.rankOf(pod), 1);
        return new Replacement(rule, Rung.NEW_POD, pod, new Removal(ground, id, List.of()));
    }

    static Replacement move(Rule<?, ?> rule, PodFact pod, Ground ground, long epoch, List<Reason> obstacles) {
        RemovalId id = new RemovalId(RemovalId.Kind.MOVE, epoch, RemovalId.rankOf(pod), 1);
        return new Replacement(rule, Rung.ANOTHER_NODE, pod, new Removal(ground, id, obstacles));
    }
}
