package dev.fusebox.world.service.referee;

import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.service.model.Server;
import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Judges each repair of a pod by what it stops, at the moment at which it is made. */
final class RepairReferee {
    /** The manual calls it a crash loop after this many restarts. */
    private static final int CRASH_LOOP_RUNS = 3;

    /** A pod whose agent has started this long ago should have joined its group. */
    private static final int JOIN_SECONDS = 240;

    private final Service service;
    private final Symptoms symptoms;
    private final Situation situation;
    private final StoredConditions conditions;
    private final BiConsumer<Rule, String> violation;
    private final Set<ServicePod> everReached = new HashSet<>();

    /** The nodes from which Fusebox has evicted a pod that clients could not reach. */
    private final Set<SimNode> leftNodes = new HashSet<>();

    /** For each pod that has come to such a node and is not reached either, how long its init container has been done. */
    private final Map<ServicePod, Integer> unhelpedSeconds = new HashMap<>();

    private int quorumsAfterLongestDelay;

    RepairReferee(
            Service service,
            Symptoms symptoms,
            Situation situation,
            StoredConditions conditions,
            BiConsumer<Rule, String> violation) {
        this.situation = situation;
        this.conditions = conditions;
        this.service = service;
        this.symptoms = symptoms;
        this.violation = violation;
    }

    /** Returns how many repairs have cost a quorum, and were allowed because they had waited for ten minutes. */
    int quorumsAfterLongestDelay() {
        return quorumsAfterLongestDelay;
    }

    /** Is called once per second. */
    void sample() {
        for (ServicePod pod : service.pods()) {
            if (pod.isReachable()) {
                everReached.add(pod);
            }
            boolean waits =
                    isUnhelped(pod) && !pod.isDeleted() && pod.initSeconds() < 0 && situation.leadingSeconds() > 0;
            unhelpedSeconds.put(pod, waits ? unhelpedSeconds.getOrDefault(pod, 0) + 1 : 0);
            if (unhelpedSeconds.getOrDefault(pod, 0) > JOIN_SECONDS && !conditions.isStalled()) {
                violation.accept(Rule.NOT_STALLED, "the repair that brought " + pod + " has not helped");
            }
        }
    }

    private boolean isUnhelped(ServicePod pod) {
        return leftNodes.contains(pod.node) && pod.node.reachesApi() && !everReached.contains(pod);
    }

    void onRepair(ServicePod pod, String action) {
        String repair = "Fusebox " + action + " " + pod;
        if (isUnhelped(pod)) {
            violation.accept(Rule.REPEATS_A_REPAIR, repair + " from " + pod.node + " again");
        }
        if (!pod.isReachable() && pod.node.reachesApi()) {
            leftNodes.add(pod.node);
        }
        List<ServicePod> others = service.pods().stream()
                .filter(other -> other != pod && !other.isDeleted())
                .toList();
        long ready = others.stream().filter(ServicePod::isReady).count();
        if (service.budget.needs(pod)) {
            violation.accept(Rule.COSTS_BUDGET, repair + ", which is ready, and leaves " + ready + " ready");
        }
        if (pod.serves()) {
            judgeQuorum(pod, others, repair);
        }
        if (pod.isDamaged() || pod.isStranded() || symptoms.wasUnwellWithin(pod, Symptoms.CHECK_SECONDS)) {
            return;
        }
        if (pod.serves()) {
            violation.accept(Rule.STOPS_A_HEALTHY_MEMBER, repair);
        } else if (pod.initSeconds() >= 0) {
            violation.accept(Rule.STOPS_A_START, repair + ", whose init container runs");
        } else if (!isInCrashLoop(pod) && !hasOutlastedItsStart(pod)) {
            violation.accept(Rule.STOPS_A_START, repair + ", whose start has time");
        }
    }

    private void judgeQuorum(ServicePod pod, List<ServicePod> others, String repair) {
        long serving = others.stream().filter(ServicePod::serves).count();
        long seemToServe = others.stream()
                .filter(other -> other.serves() || symptoms.hasUnseenFailure(other))
                .count();
        if (serving + 1 != service.quorum() || seemToServe >= service.quorum()) {
            return;
        }
        boolean hasWaited = pod.main
                .server()
                .filter(Server::isImpaired)
                .filter(server -> service.now() - server.impairedAt() >= Waits.LONGEST_SECONDS)
                .isPresent();
        if (hasWaited && symptoms.all().keySet().stream().allMatch(pod::equals)) {
            quorumsAfterLongestDelay++;
        } else {
            violation.accept(Rule.COSTS_QUORUM, repair + ", which serves, and leaves " + serving + " serving");
        }
    }

    private boolean isInCrashLoop(ServicePod pod) {
        return pod.main.failedRuns() >= CRASH_LOOP_RUNS
                || pod.main.backoffSeconds() > service.spec.group().patienceSeconds();
    }

    private boolean hasOutlastedItsStart(ServicePod pod) {
        // Kubernetes rounds the container's start down to a second.
        return pod.main
                .server()
                .filter(server -> service.now() - server.startedAt >= service.spec.allowedStartSeconds() - 1)
                .isPresent();
    }
}
