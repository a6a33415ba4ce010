package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.PodFact;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Follows one replica of a model server that runs without {@code fusebox-run}. Such a server can go on serving whatever
 * happens to the agents in its pods, so a silent agent is no reason to replace it. On a live node, the only reason is
 * that the replica is <em>held out</em>: the leader's agent keeps its pod out of the Service, because the server itself
 * waits for a suspected member. A worker's agent does not count, because a worker that waits for its leader may only be
 * idle.
 *
 * <p>New pods must load the model again, whereas the old ones serve as soon as the member answers. So the replica is
 * held out for as long as its last load took before it is replaced. That costs at most twice the better of the two.
 *
 * @param isServer whether the group is such a replica
 * @param loads by UID, how long each live pod took to become ready
 * @param heldOut runs while the replica is held out
 */
record ServerWatch(boolean isServer, Map<String, Duration> loads, Stopwatch heldOut) {
    static final ServerWatch NO_SERVER = new ServerWatch(false, Map.of(), Stopwatch.STOPPED);

    /** The label with a pod's place in its replica, which is 0 for the leader. */
    static final String WORKER_INDEX = "leaderworkerset.sigs.k8s.io/worker-index";

    ServerWatch follow(Observation seen) {
        if (seen.pods().all().stream().noneMatch(seen.spec()::recreatesReplicaOf)) {
            return NO_SERVER;
        }
        Map<String, Duration> known = new HashMap<>();
        for (PodFact pod : seen.livePods()) {
            // The first time is kept, because a pod's status shows only when it has last become ready.
            Optional.ofNullable(loads.get(pod.uid()))
                    .or(pod.containers().start()::untilReady)
                    .ifPresent(load -> known.put(pod.uid(), load));
        }
        Agents agents = seen.agents();
        boolean isHeldOut = seen.livePods().stream()
                .filter(pod -> pod.labels().getOrDefault(WORKER_INDEX, "0").equals("0"))
                .anyMatch(leader -> agents.isHeard(leader) && agents.holdsServerOut(leader));
        return new ServerWatch(true, known, heldOut.runningIf(isHeldOut, seen.nowNanos()));
    }

    /** Returns whether the group is a server, and nothing shows that it has stopped serving. */
    boolean mayServe() {
        return isServer && !heldOut.isRunning();
    }

    /** Returns whether the pod is a server's, and has been ready. */
    boolean hasLoaded(PodFact pod) {
        return loads.containsKey(pod.uid());
    }

    /**
     * Returns whether the replica has been held out for less time than one of its pods took to load. A
     * new leader of the operator may not know that time, or take a later return for the end of the load, so
     * {@link ContainerStart#LONGEST_LOAD} bounds it.
     */
    boolean isWithinLoadTime(Observation seen) {
        long longest = ContainerStart.LONGEST_LOAD.toSeconds();
        long loadSeconds = seen.livePods().stream()
                .mapToLong(pod -> loads.getOrDefault(pod.uid(), ContainerStart.LONGEST_LOAD)
                        .toSeconds())
                .max()
                .orElse(0);
        return !heldOut.hasReached(Math.min(loadSeconds, longest), seen.nowNanos());
    }
}
