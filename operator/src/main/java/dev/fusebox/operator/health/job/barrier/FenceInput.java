package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.suspicion.Suspicion;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What {@link CommandDeadlines} reads each time it works out until when a job's old commands may still run. The job
 * restarts only after that time, so that old and new processes never overlap. The agents' reports come separately.
 *
 * @param now the group's pods and the time
 * @param sent the messages to agents since the last input, which show the rosters that pods may have
 * @param nodes gives a node's state by its name
 * @param leading whether this replica of the operator holds the leader's Lease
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
     * @param life the epoch's number, and whether its members still connect (forming), run (intact), or have stopped
     * @param inherited whether another leader of the operator began it
     * @param members pod UIDs; empty while a new leader has yet to learn them, and once the epoch is over
     * @param hasJoinedLate whether the member with that UID joined after the epoch began
     * @param mayBeExcused whether the members may have been told that the pod left as planned. A member ends its
     *     command when a peer falls silent, but not when that peer has left, so such a pod's silence proves nothing
     * @param hardLeaseMilliseconds how long after a pod's last answer from its peers or the operator its command is to
     *     be killed, even during its grace period; 0 for no such limit
     * @param suspicions gives the members that agents report as suspected or failed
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

        /** Returns whether the epoch is under way with unknown members, so that any pod may be one. */
        boolean lacksRoster() {
            return isUnderWay() && members.isEmpty();
        }
    }

    NodeState nodeOf(PodFact pod) {
        return nodes.apply(pod.node());
    }
}
