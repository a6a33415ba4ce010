package dev.fusebox.world.service.referee;

import dev.fusebox.world.service.model.Server;
import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import dev.fusebox.world.service.model.ServiceSpec.Group;
import dev.fusebox.world.service.referee.Symptoms.Symptom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Demands the repair of a member that only a repair cures, and Stalled for a lasting failure that gets none. */
final class DeadlineReferee {
    /** A crash counts as a failure of its member for this long. */
    private static final int CRASH_SECONDS = 30;

    /** The kubelet's first three restarts of a container take no longer. */
    private static final int CRASH_LOOP_SECONDS = 60;

    private final Service service;
    private final Group group;
    private final Symptoms symptoms;
    private final Situation situation;
    private final StoredConditions conditions;
    private final BiConsumer<Rule, String> violation;
    private final Map<ServicePod, Clocks> failing = new LinkedHashMap<>();
    private boolean leftAHungStart;

    /** The times of one lasting failure. They begin anew with its repair, and with a new leader. */
    private static final class Clocks {
        int seconds;
        int delayedSeconds;
        int mayRepairAfterSeconds;
    }

    DeadlineReferee(
            Service service,
            Symptoms symptoms,
            Situation situation,
            StoredConditions conditions,
            BiConsumer<Rule, String> violation) {
        this.service = service;
        this.group = service.spec.group();
        this.symptoms = symptoms;
        this.situation = situation;
        this.conditions = conditions;
        this.violation = violation;
    }

    /** Returns whether a member has hung during its start, and has had no repair in time. */
    boolean leftAHungStart() {
        return leftAHungStart;
    }

    void onRepair(ServicePod pod) {
        failing.remove(pod);
        failing.values().forEach(clocks -> clocks.delayedSeconds = 0);
    }

    /** Returns whether a longer run could still reach a deadline. */
    boolean isWaiting() {
        return failing.entrySet().stream()
                .filter(entry ->
                        !conditions.isStalled() || (onlyRepairCures(entry.getKey()) && !situation.hasSpentActions()))
                .anyMatch(entry -> entry.getValue().seconds <= stallSeconds(entry.getKey()));
    }

    /** Is called once per second. */
    void sample() {
        failing.keySet().removeIf(pod -> situation.leadingSeconds() == 0 || !lasts(pod));
        for (ServicePod pod : service.pods()) {
            if (lasts(pod) && (symptoms.all().containsKey(pod) || pod.initSeconds() >= 0)) {
                failing.computeIfAbsent(pod, first -> new Clocks());
            }
        }
        failing.forEach((pod, clocks) -> {
            clocks.seconds++;
            if (clocks.seconds > stallSeconds(pod) && !conditions.isStalled()) {
                violation.accept(Rule.NOT_STALLED, pod + " has had no repair for " + clocks.seconds + " s");
            }
            if (onlyRepairCures(pod)) {
                demandRepair(pod, clocks);
            } else {
                waitFor(clocks, 0);
            }
        });
    }

    /** Returns whether the pod has a failure that outlasts its container's restart, or its init container runs. */
    private boolean lasts(ServicePod pod) {
        if (!service.pods().contains(pod) || !symptoms.matters(pod)) {
            return false;
        }
        Symptom symptom = symptoms.all().get(pod);
        return symptom == Symptom.FAILED_CHECK
                || symptom == Symptom.LOST_NODE
                || (!pod.isDeleted()
                        && (pod.isStranded() || pod.initSeconds() >= 0 || (pod.isDamaged() && group.checks())));
    }

    private int stallSeconds(ServicePod pod) {
        if (pod.initSeconds() >= 0 && !pod.isStranded()) {
            return Waits.INIT_SECONDS + Waits.SLACK_SECONDS;
        }
        int crashLoop =
                pod.isDamaged() || pod.isStranded() ? service.spec.start().initSeconds() + CRASH_LOOP_SECONDS : 0;
        return crashLoop + group.patienceSeconds() + Waits.LONGEST_SECONDS + Waits.PAUSE_SECONDS + Waits.SLACK_SECONDS;
    }

    private boolean onlyRepairCures(ServicePod pod) {
        return symptoms.all().get(pod) == Symptom.FAILED_CHECK
                && pod.main
                        .server()
                        .filter(server -> Double.isInfinite(server.impairedUntil()))
                        .filter(server ->
                                !server.hangs() || service.spec.shape().livenessSeconds() == 0)
                        .isPresent();
    }

    private void demandRepair(ServicePod pod, Clocks clocks) {
        List<ServicePod> others = service.pods().stream()
                .filter(other -> other != pod && (symptoms.matters(other) || !other.isOnLostNode()))
                .toList();
        boolean anotherIsAway = others.size() < service.wanted() - 1
                || others.stream()
                        .anyMatch(other -> other.isDeleted() || !(other.serves() || hangsAfterItsStart(other)));
        clocks.delayedSeconds += anotherIsAway ? 1 : 0;
        boolean delayed = anotherIsAway && clocks.delayedSeconds <= Waits.LONGEST_SECONDS + group.patienceSeconds();
        if (isStorm(pod, hasOutlastedAStorm(pod, clocks, others))) {
            waitFor(clocks, Waits.PAUSE_SECONDS);
        } else if (delayed
                || mustWait()
                || pod.hasDisturbedAgent()
                || pod.node.kubeletSilent
                || rightsForbid()
                || budgetForbids(pod)
                || quorumForbids(pod, others)
                || (pod.serves() && (anotherIsAway || clocks.seconds <= Waits.LONGEST_SECONDS))
                || endpointForbids(pod)) {
            waitFor(clocks, 0);
        }
        int waitSeconds = Math.max(clocks.mayRepairAfterSeconds, group.patienceSeconds());
        if (clocks.seconds <= waitSeconds + Waits.SLACK_SECONDS) {
            return;
        }
        if (pod.main.server().filter(Server::listens).isEmpty()) {
            // From outside, a server that hangs before it listens looks like one with a long start.
            leftAHungStart = true;
        } else {
            violation.accept(Rule.NO_REPAIR, "nothing has forbidden the repair of " + pod + " for a minute");
        }
    }

    private static boolean hangsAfterItsStart(ServicePod pod) {
        return pod.isImpaired() && pod.main.server().filter(Server::listens).isPresent();
    }

    private static void waitFor(Clocks clocks, int seconds) {
        clocks.mayRepairAfterSeconds = Math.max(clocks.mayRepairAfterSeconds, clocks.seconds + seconds);
    }

    /** Two hung members must not protect each other for good. */
    private static boolean hasOutlastedAStorm(ServicePod pod, Clocks clocks, List<ServicePod> others) {
        return clocks.seconds > Waits.LONGEST_SECONDS
                && !pod.isReadyButForAMark()
                && others.stream().anyMatch(ServicePod::isWell);
    }

    /** Returns whether more members or nodes fail than the manual lets Fusebox repair, or too few agents run. */
    private boolean isStorm(ServicePod pod, boolean outlasted) {
        long agents =
                service.pods().stream().filter(any -> any.agentSeconds() >= 0).count();
        // A pod that the owner no longer wants is a member until its controller deletes it.
        boolean anotherFails = service.pods().stream()
                .filter(other ->
                        other != pod && (symptoms.matters(other) || !other.isOnLostNode() || !other.isDeleted()))
                .anyMatch(other -> symptoms.hadFaultWithin(other, CRASH_SECONDS)
                        || (other.serves() && other.agentSeconds() < CRASH_SECONDS));
        return (anotherFails && !group.allowsStorms() && !outlasted)
                || (evicts()
                        && service.world.nodes.stream()
                                        .filter(node -> !node.reachesApi())
                                        .count()
                                > 1)
                || agents < 0.6 * service.pods().size();
    }

    private boolean mustWait() {
        return situation.leadingSeconds() < Waits.PAUSE_SECONDS
                || situation.secondsSinceRepair() < Waits.PAUSE_SECONDS
                || situation.hasSpentActions();
    }

    private boolean evicts() {
        return group.evicts() || !group.restartRule();
    }

    /** A restart in place may strand a pod with an init container, so it needs the right to evict too. */
    private boolean rightsForbid() {
        return !service.spec.shape().mayEvict()
                && (evicts() || service.spec.start().initSeconds() > 0);
    }

    private boolean budgetForbids(ServicePod pod) {
        return service.budget.needs(pod) || (evicts() && !service.budget.allowsEviction(pod));
    }

    private boolean endpointForbids(ServicePod pod) {
        return pod.serves()
                && service.endpoints.stream().anyMatch(endpoints -> endpoints.restsOn(pod))
                && pod.isReadyButForAMark();
    }

    private boolean quorumForbids(ServicePod pod, List<ServicePod> others) {
        return pod.serves() && others.stream().filter(ServicePod::isWell).count() < service.quorum();
    }
}
