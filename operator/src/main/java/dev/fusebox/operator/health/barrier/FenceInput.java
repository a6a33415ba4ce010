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
 * The state of a group that {@link CommandDeadlines} needs in each evaluation, beside the agents' reports, to work out
 * until when the job's processes may still run.
 *
 * @param now the group's pods and the time
 * @param sent the messages to agents since the last input, which show the rosters (member lists) that pods may have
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
     * The group's current epoch, which is one attempt of the job to run.
     *
     * @param life the epoch's number, and whether it is forming, intact or over
     * @param inherited whether another leader of the operator began it
     * @param members pod UIDs; empty while a new leader has yet to learn them, and once the epoch is over
     * @param hasJoinedLate whether the member with that UID joined after the epoch began
     * @param mayBeExcused whether running members may have been told to go on without a pod, so that its silence no
     *     longer stops them
     * @param hardLeaseMilliseconds how long after a pod's last confirmed contact its command is to be killed; 0 for no
     *     hard lease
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
