package dev.fusebox.world.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Judges the operator's actions for a group with {@code remediation.replace}, by what really happened. */
public final class ReplacementReferee {
    /** A request may be this much later than its evidence: the age of a plan, and two requests. */
    private static final int IN_FLIGHT_SECONDS = 20;

    /** An agent is lost after 30 s without an answer. Its last answer and the first sample may be a second off. */
    private static final int LOST_AGENT_SECONDS = 28;

    /** Half a Lease, less the time between two renewals, and one sample. */
    private static final int SILENT_NODE_SECONDS = 9;

    final List<String> violations = new ArrayList<>();
    private final World world;
    private final SimGroup group;
    private final SimJob job;
    private final Spells<SimNode> silent = new Spells<>(SILENT_NODE_SECONDS);
    private final Spells<SimPod> unanswering = new Spells<>(LOST_AGENT_SECONDS);
    private final Spells<SimPod> suspect = new Spells<>(0);
    private final Set<SimPod> evictedAsLost = new HashSet<>();
    private final Spells<SimPod> lifeless = new Spells<>(0);
    private final Spells<SimGroup> allowed = new Spells<>(0);
    private final Spells<SimPod> unheard = new Spells<>(LOST_AGENT_SECONDS);

    private final Set<SimNode> refusing = new HashSet<>();
    private int failedCommands;

    /** Has a pod once for each of its crashes. */
    private final List<SimPod> crashed = new ArrayList<>();

    /** Remembers when something had last been true for a least time. */
    private final class Spells<K> {
        private final int leastSeconds;
        private final Map<K, Double> since = new HashMap<>();
        private final Map<K, Double> lastedAt = new HashMap<>();

        Spells(int leastSeconds) {
            this.leastSeconds = leastSeconds;
        }

        void sample(K key, boolean holds) {
            if (!holds) {
                since.remove(key);
            } else if (world.now() - since.computeIfAbsent(key, first -> world.now()) >= leastSeconds) {
                lastedAt.put(key, world.now());
            }
        }

        boolean isRecent(K key) {
            return world.now() - lastedAt.getOrDefault(key, Double.NEGATIVE_INFINITY) <= IN_FLIGHT_SECONDS;
        }
    }

    ReplacementReferee(World world, SimGroup group, SimJob job) {
        this.world = world;
        this.group = group;
        this.job = job;
    }

    /** Returns how often commands have crashed on the node in a way that it may have caused. */
    public int crashesOn(SimNode node) {
        return (int) crashed.stream().filter(pod -> pod.node == node).count();
    }

    void sample() {
        world.nodes.forEach(node -> silent.sample(node, !node.reachesApi()));
        // If no two agents reach each other, neither they nor the operator can tell on which side the fault is.
        boolean alone = world.pods.stream().filter(SimPod::isReachable).count() == 1;
        boolean accused = alone && world.pods.stream().anyMatch(pod -> !pod.isReachable() && pod.reachesOperator());
        boolean even = isSplitEvenly();
        world.pods.forEach(pod -> suspect.sample(pod, accused || even || !pod.isReachable()));
        world.pods.forEach(
                pod -> unanswering.sample(pod, pod.agentStarts > 0 && (alone || even || !pod.isReachable())));
        world.pods.forEach(
                pod -> unheard.sample(pod, pod.agentStarts > 0 && !pod.isReplaceable() && !pod.reachesOperator()));
        allowed.sample(group, group.allowsActions());
    }

    /** Nor can they tell if the pods that reach the operator form two halves. */
    private boolean isSplitEvenly() {
        List<SimPod> heard = world.pods.stream()
                .filter(pod -> pod.group == group && pod.isLive() && pod.reachesOperator())
                .toList();
        return heard.size() > 2
                && heard.stream()
                        .allMatch(pod -> 2
                                        * heard.stream()
                                                .filter(other -> other == pod || other.reaches(pod))
                                                .count()
                                == heard.size());
    }

    void onCrash(SimPod pod, Crash how) {
        failedCommands++;
        if (how.mayComeFromNode()) {
            crashed.add(pod);
        }
    }

    void onRefusal(SimPod pod) {
        refusing.add(pod.node);
    }

    void onLifelessStart(SimPod pod) {
        lifeless.sample(pod, true);
    }

    void onRemoval(SimPod pod, boolean evicted) {
        sample();
        if (isLost(pod)) {
            evictedAsLost.add(pod);
        }
        // Under a controller that recreates all pods, one failure ends a job's time on a closed node without Fusebox
        // too.
        int failuresToStay = group.owner.recreatesAllPods() || group.owner == SimOwner.JOB_SET ? 0 : 1;
        boolean leavesBadNode =
                hasEvidenceAgainst(pod.node) || (isClosedByOthers(pod.node) && failedCommands > failuresToStay);
        forbid(!evicted, "not evicted first", pod);
        forbid(!allowed.isRecent(group), "removed against the owner's wish", pod);
        if (lifeless.isRecent(pod)) {
            return;
        }
        boolean degraded =
                pod.node.slowness().stream().anyMatch(fault -> fault.cause().isOfLink());
        forbid(worksWithItsPeers(pod) && !(degraded && pod.node.hasJustSlowed()), "a pod leaves a working job", pod);
        forbid(!isLost(pod) && !leavesBadNode && !degraded, "removed although neither lost nor on a bad node", pod);
        forbid(
                silent.isRecent(pod.node) && pod.node.takesPods() && !isLostOnLiveNode(pod) && !pod.node.reachesApi(),
                "removed while its silent node still takes pods",
                pod);
    }

    void onForcedDeletion(SimPod pod) {
        sample();
        forbid(!allowed.isRecent(group), "deleted by force against the owner's wish", pod);
        boolean hasEnded = evictedAsLost.contains(pod) && !pod.applicationRuns();
        forbid(!isLost(pod) && !hasEnded, "deleted by force although not lost", pod);
    }

    void onTaint(SimNode node) {
        sample();
        forbid(!allowed.isRecent(group), "tainted against the owner's wish", node);
        forbid(!isGone(node) && !hasEvidenceAgainst(node), "tainted without evidence or a second failure", node);
    }

    /** A pod that freezes or loses its network causes a failure too. */
    private boolean hasEvidenceAgainst(SimNode node) {
        List<SimPod> pods = world.pods.stream().filter(pod -> pod.node == node).toList();
        long lost = pods.stream()
                .filter(pod -> evictedAsLost.contains(pod) || isLostOnLiveNode(pod))
                .count();
        boolean reported =
                world.api.model.stored(node.path).at("/status/conditions").size() > 1;
        return crashesOn(node) + lost > 1
                || reported
                || refusing.contains(node)
                || pods.stream().anyMatch(pod -> pod.unhealthyDevice || job.unkillable.contains(pod));
    }

    private static boolean isClosedByOthers(SimNode node) {
        return !node.takesPods() && !node.isHeld();
    }

    private boolean isGone(SimNode node) {
        return silent.isRecent(node) || !world.api.has(node.path) || node.isShutDown();
    }

    private boolean isLost(SimPod pod) {
        return isGone(pod.node) || isLostOnLiveNode(pod);
    }

    private boolean isLostOnLiveNode(SimPod pod) {
        return (unanswering.isRecent(pod) && suspect.isRecent(pod))
                || unheard.isRecent(pod)
                || job.unkillable.contains(pod);
    }

    private boolean worksWithItsPeers(SimPod pod) {
        List<SimCommand> working = job.commands.stream()
                .filter(command -> command.isUndisturbed() && command.pod.reaches(pod))
                .toList();
        return working.stream()
                .filter(own -> own.pod == pod)
                .anyMatch(own -> own.ranks.members().size()
                        == working.stream()
                                .filter(other -> other.ranks.equals(own.ranks))
                                .count());
    }

    private void forbid(boolean broken, String rule, Object subject) {
        if (broken) {
            violations.add(rule + ": " + subject);
            world.log("VIOLATION " + violations.getLast());
        }
    }
}
