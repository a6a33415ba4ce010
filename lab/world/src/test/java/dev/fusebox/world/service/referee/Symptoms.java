package dev.fusebox.world.service.referee;

import dev.fusebox.world.service.model.Server;
import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import dev.fusebox.world.service.model.ServiceSpec.Group;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Decides which members show a failure now: one that a user can see, or that the group's settings must detect. */
final class Symptoms {
    /** The longest time in which the group's check misses its threshold. */
    static final int CHECK_SECONDS = (2 * Group.CHECK_FAILURES + 1) * Group.CHECK_SECONDS + 1;

    /** With the group's heartbeats and timeouts, the peers of a lost member have declared it failed by then. */
    private static final int LOST_SECONDS = 20;

    /** A server that has listened for this long has passed its probes and the group's check. */
    private static final int PROVEN_SECONDS = 15;

    private final Service service;
    private final Map<ServicePod, Symptom> current = new LinkedHashMap<>();
    private final Map<ServicePod, Double> servedAt = new HashMap<>();
    private final Map<ServicePod, Double> reachedAt = new HashMap<>();
    private final Map<ServicePod, Double> lostAt = new HashMap<>();

    /** What a failed member shows. */
    enum Symptom {
        CRASH,
        FAILED_CHECK,
        LOST_NODE
    }

    Symptoms(Service service) {
        this.service = service;
    }

    /** Is called once per second. */
    void sample() {
        current.keySet().retainAll(service.pods());
        for (ServicePod pod : service.pods()) {
            (pod.isReachable() ? reachedAt : lostAt).put(pod, service.now());
            if (pod.serves()) {
                servedAt.put(pod, service.now());
            }
            find(pod).ifPresentOrElse(symptom -> show(pod, symptom), () -> current.remove(pod));
        }
    }

    Map<ServicePod, Symptom> all() {
        return current;
    }

    /** Returns whether the member has hung or is out of reach, and shows no symptom so far. */
    boolean hasUnseenFailure(ServicePod pod) {
        return !current.containsKey(pod) && !pod.isDeleted() && (pod.isImpaired() || !pod.isReachable());
    }

    /** Returns whether the member has had a fault within that time, with or without a symptom. */
    boolean hadFaultWithin(ServicePod pod, int seconds) {
        double since = service.now() - seconds;
        return pod.isDamaged()
                || pod.isStranded()
                || pod.main.isDown()
                || pod.main.crashedAt() > since
                || wasUnwellWithin(pod, seconds);
    }

    /** Returns whether the member has hung, been slow, or been out of reach within that time. */
    boolean wasUnwellWithin(ServicePod pod, int seconds) {
        double since = service.now() - seconds;
        return !pod.isReachable()
                || lostAt.getOrDefault(pod, Double.NEGATIVE_INFINITY) > since
                || pod.main.server().filter(its -> its.impairedUntil() > since).isPresent();
    }

    /** Returns whether the workload needs this pod, or needs it gone to create its replacement. */
    boolean matters(ServicePod pod) {
        return service.spec.hasStableMembers() ? pod.index < service.wanted() : !pod.isDeleted();
    }

    private void show(ServicePod pod, Symptom symptom) {
        if (current.put(pod, symptom) != symptom) {
            service.world.log("the failure of " + pod + " is known: " + symptom);
        }
    }

    private Optional<Symptom> find(ServicePod pod) {
        if (!matters(pod)) {
            return Optional.empty();
        }
        if (pod.isOnLostNode()) {
            double reached = reachedAt.getOrDefault(pod, 0.0);
            boolean wasWatched = servedAt.getOrDefault(pod, -1.0) >= reached && !pod.isDeleted();
            boolean shows = current.containsKey(pod)
                    || !pod.node.isReady()
                    || (wasWatched && service.now() - reached > LOST_SECONDS);
            return shows ? Optional.of(Symptom.LOST_NODE) : Optional.empty();
        }
        if (pod.isDeleted()) {
            return Optional.empty();
        }
        if ((pod.main.isDown() || pod.isStranded()) && pod.node.reachesApi()) {
            return Optional.of(Symptom.CRASH);
        }
        return pod.main.server().filter(server -> failsCheck(pod, server)).map(server -> Symptom.FAILED_CHECK);
    }

    private boolean failsCheck(ServicePod pod, Server server) {
        if (!service.spec.group().checks() || !server.isImpaired()) {
            return false;
        }
        double now = service.now();
        boolean looksLikeAStart = server.secondsBeforeImpairment() < PROVEN_SECONDS
                && now - server.startedAt <= service.spec.allowedStartSeconds();
        return current.get(pod) == Symptom.FAILED_CHECK
                || (!looksLikeAStart && Math.min(now - server.impairedAt(), pod.agentSeconds()) >= CHECK_SECONDS);
    }
}
