package dev.fusebox.world.service;

import dev.fusebox.world.moments.Moment;
import dev.fusebox.world.moments.Moment.Truth;
import dev.fusebox.world.moments.Sampler;
import dev.fusebox.world.service.ServiceFault.Kind;
import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import dev.fusebox.world.service.model.ServiceSpec;
import dev.fusebox.world.service.model.ServiceSpec.Budget;
import dev.fusebox.world.service.model.ServiceSpec.Group;
import dev.fusebox.world.service.model.ServiceSpec.Readiness;
import dev.fusebox.world.service.model.ServiceSpec.Setting;
import dev.fusebox.world.service.model.ServiceSpec.Start;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Takes {@link Moment}s from the seeds of services, and from some written stories. */
public final class ServiceMoments {
    private ServiceMoments() {}

    public static List<Moment> ofSeed(int seed) {
        try (ServiceRun run = new ServiceRun(Story.draw(seed), true)) {
            run.runUntil(ServiceRun.WARM_UP_SECONDS);
            return new Sampler(run.service.world, () -> Service.GROUP_PATH, () -> truth(run.service)).run(seed);
        }
    }

    /** Each moment is named after its story and its second, as in {@code lost-node-30}. */
    public static List<Moment> ofStories() {
        List<Integer> everySecond = IntStream.rangeClosed(1, 45).boxed().toList();
        return Stream.of(
                        play("lost-node", 3, List.of(30, 360, 780), new ServiceFault(1, Kind.LOSE_NODE, 1, 0)),
                        play(
                                "two-failures",
                                3,
                                List.of(200, 560, 630),
                                new ServiceFault(1, Kind.CUT_NODE, 1, 100),
                                new ServiceFault(600, Kind.LOSE_NODE, 2, 0)),
                        play("broken-link", 2, List.of(40), new ServiceFault(1, Kind.BLOCK_ALL_PEER_PORTS, 0, 100)),
                        play("blocked-member", 3, List.of(40), new ServiceFault(1, Kind.BLOCK_PEER_PORT, 1, 100)),
                        play("rollout", 3, everySecond, new ServiceFault(1, Kind.ROLL_OUT, 0, 0)),
                        play("rollout-of-pair", 2, everySecond, new ServiceFault(1, Kind.ROLL_OUT, 0, 0)))
                .flatMap(List::stream)
                .toList();
    }

    /** Plays a StatefulSet whose group restarts pods and cordons nodes. */
    private static List<Moment> play(String name, int members, List<Integer> seconds, ServiceFault... faults) {
        ServiceSpec spec = new ServiceSpec(
                ServiceSpec.Kind.PARALLEL_STATEFUL_SET,
                members,
                new Start(3, 3, 600, false),
                Readiness.STRICT,
                Budget.NONE,
                new Group(true, false, true, true, false, Group.DEFAULT_PATIENCE_SECONDS),
                new Setting(false, false, 0));
        List<Moment> moments = new ArrayList<>();
        try (ServiceRun run = new ServiceRun(new Story(0, spec, List.of(faults)), true)) {
            for (int second : seconds) {
                run.runUntil(ServiceRun.WARM_UP_SECONDS + second);
                moments.add(Moment.of(name + "-" + second, Truth.OPEN, run.service.world, Service.GROUP_PATH));
            }
        }
        return moments;
    }

    private static Truth truth(Service service) {
        List<ServicePod> pods = service.pods();
        if (pods.stream()
                        .filter(pod -> pod.serves() || hidesFault(service, pod))
                        .count()
                < service.wanted()) {
            return Truth.MEMBER_DOWN;
        }
        boolean allServe = pods.size() == service.wanted()
                && !service.neighbours.areSelected()
                && pods.stream().allMatch(pod -> pod.isWell() && !pod.hasDisturbedAgent());
        return allServe ? Truth.ALL_SERVE : Truth.OPEN;
    }

    /** Without an application check, nothing shows the hang of a server that passes its readiness probe. */
    private static boolean hidesFault(Service service, ServicePod pod) {
        return !service.spec.group().checks() && pod.isReady() && pod.isReachable();
    }
}
