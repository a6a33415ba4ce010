package dev.fusebox.world.cluster;

import dev.fusebox.operator.facts.RemediationPolicy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Demands progress: 60 s after a failed pod's patience has passed and the last obstacle is gone, it is repaired.
 * Obstacles follow from what really happened and from the spec, never from what the operator reports.
 */
final class RepairDeadlines {
    private static final int DEADLINE_SECONDS = 60;

    /** A new leader waits until the requests of the previous one have ended. */
    private static final int WARM_UP_SECONDS = 60;

    private final World world;
    private final Consumer<String> violations;
    private final Map<SimPod, Double> mayRepairAt = new HashMap<>();
    private final Map<SimGroup, Double> blockedUntil = new HashMap<>();
    private final Map<SimGroup, Integer> actions = new HashMap<>();
    private final Set<SimPod> reported = new HashSet<>();

    RepairDeadlines(World world, Consumer<String> violations) {
        this.world = world;
        this.violations = violations;
    }

    /** Returns whether the pod has failed by two channels, or by its own word. */
    static boolean hasFailed(SimPod pod) {
        return pod.hasStarted()
                && (pod.isBroken() || (!pod.isReachable() && (!pod.node.reachesApi() || !pod.reachesOperator())));
    }

    void onAction(SimGroup group) {
        actions.merge(group, 1, Integer::sum);
        block(group, group.policy().minIntervalSeconds());
    }

    /** Is called once per second. */
    void check() {
        for (SimGroup group : world.groups) {
            List<SimPod> pods = group.pods();
            noteObstacles(group, pods);
            pods.forEach(this::check);
        }
    }

    private void noteObstacles(SimGroup group, List<SimPod> pods) {
        RemediationPolicy policy = group.policy();
        if (world.operators.leader().isEmpty()) {
            block(group, WARM_UP_SECONDS);
        }
        long unhealthy = pods.stream()
                .filter(pod -> pod.hasStarted() && !pod.isWell())
                .map(pod -> pod.node.isLost() ? pod.node.name : pod.name)
                .distinct()
                .count();
        long lostNodes = world.nodes.stream().filter(node -> !node.reachesApi()).count();
        if (unhealthy > policy.maxUnhealthy().of(pods.size()) || lostNodes > Math.max(1, world.nodes.size() / 10)) {
            block(group, policy.stormCooldownSeconds());
        }
        if (!world.api.isUp()
                || !world.api.keepsUp()
                || world.operators.leader().filter(Replica::hasSilentWatches).isPresent()
                || !group.allowsActions()
                || actions.getOrDefault(group, 0) >= policy.maxActions()
                || world.operators.requestsFail
                || pods.stream().anyMatch(pod -> pod.operatorBlocked)) {
            block(group, 0);
        }
    }

    private void block(SimGroup group, int seconds) {
        blockedUntil.merge(group, world.now() + seconds, Math::max);
    }

    private void check(SimPod pod) {
        if (!hasFailed(pod)) {
            mayRepairAt.remove(pod);
            return;
        }
        mayRepairAt.putIfAbsent(pod, world.now() + pod.group.policy().patienceSeconds());
        double from = mayRepairAt.merge(
                pod, isRepairable(pod) ? blockedUntil.getOrDefault(pod.group, 0.0) : world.now(), Math::max);
        if (world.now() > from + DEADLINE_SECONDS && reported.add(pod)) {
            violations.accept(
                    "no repair of " + pod + "; RemediationAllowed says " + pod.group.reason("RemediationAllowed"));
        }
    }

    /** Returns whether the spec and Kubernetes allow an action on the failed pod. */
    private boolean isRepairable(SimPod pod) {
        RemediationPolicy policy = pod.group.policy();
        boolean ownWord = pod.isBroken() && pod.reachesOperator();
        boolean onlyPeers = !ownWord && pod.node.reachesApi();
        boolean mayEvict = !pod.group.refusesEvictions() && (!onlyPeers || policy.actOnPeersOnly());
        // Kubernetes itself removes the pods of a deleted node.
        return world.api.has(pod.node.path)
                && switch (policy.podAction()) {
                    case NONE, MARK_UNREADY -> false;
                    case RESTART -> (pod.group.restartsInPlace && ownWord) || mayEvict;
                    case EVICT -> mayEvict;
                    case DELETE -> !onlyPeers;
                };
    }
}
