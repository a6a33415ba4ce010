package dev.fusebox.world.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Judges the operator's forced deletions by what really happened. */
public final class ForcedDeletionReferee {
    /** A request may be this much later than its evidence: the age of a plan, and two requests. */
    private static final int IN_FLIGHT_SECONDS = 20;

    /** The Lease's duration, less the time between two renewals. */
    private static final int EXPIRY_SECONDS = SimNode.LEASE_SECONDS - 10;

    private final World world;
    private final Map<SimNode, Double> reachedApiAt = new HashMap<>();
    private final Map<SimNode, Double> deadAt = new HashMap<>();
    private final Map<SimGroup, Double> allowedAt = new HashMap<>();
    private final List<String> pods = new ArrayList<>();
    final List<String> violations = new ArrayList<>();

    ForcedDeletionReferee(World world) {
        this.world = world;
    }

    /** Returns the names of the pods that the operator has deleted by force. */
    public List<String> pods() {
        return List.copyOf(pods);
    }

    void sample() {
        for (SimNode node : world.nodes) {
            if (node.reachesApi() && world.api.isUp()) {
                reachedApiAt.put(node, world.now());
            } else if (node.isLost() && world.now() - reachedApiAt.getOrDefault(node, 0.0) >= EXPIRY_SECONDS) {
                deadAt.put(node, world.now());
            }
        }
        world.groups.stream()
                .filter(group -> group.allowsActions() && group.policy().forceDelete())
                .forEach(group -> allowedAt.put(group, world.now()));
    }

    void onDeletion(SimPod pod, boolean wasLive) {
        sample();
        world.log("the operator deletes " + pod + " by force");
        pods.add(pod.name);
        boolean commandRuns =
                pod.group.job.stream().flatMap(job -> job.commands.stream()).anyMatch(command -> command.pod == pod);
        forbid(wasLive, pod, "it was not terminating");
        forbid(!isRecent(allowedAt, pod.group), pod, "its group does not allow that");
        forbid(!isRecent(deadAt, pod.node), pod, "its node is not dead");
        // JobReferee judges the command of a pod that has been frozen.
        forbid(commandRuns && !pod.group.job.orElseThrow().referee.isFrozenOrWaking(pod), pod, "its command runs");
    }

    private <K> boolean isRecent(Map<K, Double> times, K key) {
        return world.now() - times.getOrDefault(key, Double.NEGATIVE_INFINITY) <= IN_FLIGHT_SECONDS;
    }

    private void forbid(boolean broken, SimPod pod, String why) {
        if (broken) {
            violations.add(pod + " is deleted by force although " + why);
        }
    }
}
