package dev.fusebox.world.service;

import dev.fusebox.operator.rules.Grants;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.service.model.Endpoints;
import dev.fusebox.world.service.model.Server;
import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Plays a story in one world, with or without Fusebox, and notes when the service has its quorum. */
final class ServiceRun implements AutoCloseable {
    private static final int NODES = 8;

    /** By then the service has formed, and the operator's leader may act. */
    static final int WARM_UP_SECONDS = 80;

    private static final int LONGEST_SECONDS = 3_600;

    /** Longer than the referee waits for a condition. */
    private static final int QUIET_SECONDS = 70;

    final Service service;
    private final Story story;
    private final World world;
    private final BitSet quorum = new BitSet();
    private final Map<ServiceFault, Hang> hangs = new HashMap<>();
    private int lastFaultSecond;

    /** A fault that hangs a server, with the requests that had failed at its pod before. */
    private record Hang(ServicePod pod, boolean hungAlready, int failedBefore) {}

    ServiceRun(Story story, boolean withFusebox) {
        this.story = story;
        world = new World(
                story.seed(),
                NODES,
                new Grants(Set.of(Grants.ALL), Set.of(), story.spec().shape().mayEvict(), true));
        service = new Service(world, story.spec(), withFusebox);
        double warmUp = WARM_UP_SECONDS - world.now();
        world.after(warmUp, () -> service.hasData = true);
        for (ServiceFault fault : story.faults()) {
            world.after(warmUp + fault.second(), () -> inject(fault));
            lastFaultSecond = Math.max(lastFaultSecond, WARM_UP_SECONDS + fault.lastSecond());
        }
    }

    private void inject(ServiceFault fault) {
        fault.target(service)
                .filter(_ -> fault.kind() == ServiceFault.Kind.HANG)
                .ifPresent(pod -> {
                    boolean hung = pod.main.server().filter(Server::hangs).isPresent();
                    hangs.put(
                            fault,
                            new Hang(pod, hung, service.endpoints.getFirst().failedRequestsAt(pod)));
                });
        fault.inject(service);
    }

    /**
     * Returns the requests to the Service of all members that a further hang of a repaired server has failed. When the
     * twin's server still hangs from the first one, the twin does not meet that fault.
     */
    int failedByHangsThatMissed(ServiceRun twin) {
        Map<ServicePod, Integer> byPod = new HashMap<>();
        hangs.forEach((fault, own) -> {
            Hang twins = twin.hangs.get(fault);
            if (!own.hungAlready() && twins != null && twins.hungAlready()) {
                int since = service.endpoints.getFirst().failedRequestsAt(own.pod()) - own.failedBefore();
                byPod.merge(own.pod(), since, Math::max);
            }
        });
        return byPod.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Runs until the faults are over, no member starts and the condition is false, for an hour at most. */
    void runUntilSettled(BooleanSupplier busy) {
        int quietSeconds = 0;
        while (quietSeconds < QUIET_SECONDS && second() < LONGEST_SECONDS) {
            step();
            boolean quiet = second() > lastFaultSecond
                    && service.pods().stream().noneMatch(this::changes)
                    && !busy.getAsBoolean();
            quietSeconds = quiet ? quietSeconds + 1 : 0;
        }
    }

    void runUntil(int end) {
        while (second() < end) {
            step();
        }
    }

    int second() {
        return (int) Math.round(world.now());
    }

    boolean hadQuorumAt(int second) {
        return quorum.get(second);
    }

    int secondsWithQuorum() {
        return quorum.cardinality();
    }

    int failedRequests() {
        return service.endpoints.stream().mapToInt(Endpoints::failedRequests).sum();
    }

    String timeline() {
        return world.timeline();
    }

    private void step() {
        world.run(1);
        quorum.set(second(), service.hasQuorum());
    }

    /** Returns whether the pod is on its way to serving or to its end. A crash loop is no such way. */
    private boolean changes(ServicePod pod) {
        if (pod.isOnLostNode()) {
            return !pod.isDeleted();
        }
        boolean overdue = pod.initSeconds() > story.spec().start().initSeconds()
                || pod.isStranded()
                || pod.main.failedRuns() > 2
                || pod.main
                        .server()
                        .filter(server ->
                                service.now() - server.startedAt > story.spec().allowedStartSeconds())
                        .isPresent();
        return pod.isDeleted() || !(pod.serves() || pod.isImpaired() || overdue);
    }

    @Override
    public void close() {
        world.close();
        service.close();
    }
}
