package dev.fusebox.operator.health.barrier;

import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.suspicion.Suspicion;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * All that the fence learns from one evaluation, beside the agents' reports.
 *
 * @param sent the messages since the last input, which show the rosters that the pods may have
 * @param leading whether this replica holds the leader's Lease
 */
public record FenceInput(
        Evaluation now,
        GroupSpec spec,
        Epoch epoch,
        Collection<AgentPush> sent,
        Function<String, NodeState> nodes,
        boolean leading) {
    /**
     * The group's current epoch.
     *
     * @param inherited whether another leader began it
     * @param members empty while it is taken over, and once it is over
     * @param mayBeExcused whether members with an intact fuse may have been told to go on without a pod
     * @param hardLeaseMilliseconds what its roster asks for; 0 for none
     */
    public record Epoch(
            EpochState life,
            boolean inherited,
            Set<String> members,
            Predicate<String> hasJoinedLate,
            Predicate<PodFact> mayBeExcused,
            int hardLeaseMilliseconds,
            Supplier<List<Suspicion>> suspicions) {
        long number() {
            return life.epoch();
        }

        boolean isUnderWay() {
            return life.fuse() == Fuse.FORMING || life.fuse() == Fuse.INTACT;
        }

        /** Returns whether any pod may be a member. */
        boolean lacksRoster() {
            return isUnderWay() && members.isEmpty();
        }
    }

    NodeState nodeOf(PodFact pod) {
        return nodes.apply(pod.node());
    }
}
