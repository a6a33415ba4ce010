package dev.fusebox.world.service;

import dev.fusebox.world.service.ServiceFault.Kind;
import dev.fusebox.world.service.model.ServiceSpec;
import dev.fusebox.world.service.model.ServiceSpec.Budget;
import dev.fusebox.world.service.model.ServiceSpec.Group;
import dev.fusebox.world.service.model.ServiceSpec.Readiness;
import dev.fusebox.world.service.model.ServiceSpec.Setting;
import dev.fusebox.world.service.model.ServiceSpec.Start;
import dev.fusebox.world.service.model.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** A service and its faults. The seed also draws the timing of the world. */
record Story(int seed, ServiceSpec spec, List<ServiceFault> faults) {
    /** A kind that stands here twice is drawn twice as often. */
    private static final List<Kind> KINDS = List.of(
            Kind.CRASH,
            Kind.CRASH,
            Kind.CRASH,
            Kind.HANG,
            Kind.HANG,
            Kind.HANG,
            Kind.HANG,
            Kind.SLOW,
            Kind.SLOW,
            Kind.SLOW,
            Kind.DAMAGE,
            Kind.LOSE_NODE,
            Kind.LOSE_NODE,
            Kind.DRAIN,
            Kind.DRAIN,
            Kind.DRAIN,
            Kind.ROLL_OUT,
            Kind.SCALE,
            Kind.SCALE);

    private static final List<Kind> NETWORK_AND_AGENT_KINDS = List.of(
            Kind.CUT_NODE,
            Kind.CUT_NODE,
            Kind.CUT_POD,
            Kind.CUT_POD,
            Kind.SILENCE_KUBELET,
            Kind.STOP_AGENT,
            Kind.STOP_AGENT,
            Kind.BLOCK_PEER_PORT,
            Kind.BLOCK_ALL_PEER_PORTS,
            Kind.BLOCK_AGENT);

    private static final List<Kind> NODE_AND_NEIGHBOUR_KINDS =
            List.of(Kind.REBOOT_AS_PLANNED, Kind.LOSE_POD_NETWORK, Kind.LOSE_OTHER_NODES, Kind.BACK_UP, Kind.PREVIEW);

    /** Draws a plain story, gives its service a {@link Shape}, and may add a fault of a node or of a neighbour. */
    static Story draw(int seed) {
        Story plain = drawPlain(seed);
        ServiceSpec spec = plain.spec;
        SplittableRandom random = new SplittableRandom(~seed).split().split().split();
        Shape shape = new Shape(
                pick(random, Shape.Companion.values()),
                random.nextInt(3) == 0,
                // Without a startup probe, a liveness probe would end the start.
                spec.start().hasProbe() ? pick(random, 0, 0, 30, 60, 120) : 0,
                random.nextInt(4) > 0,
                random.nextInt(4) > 0,
                random.nextBoolean());
        boolean daemons = spec.kind() == ServiceSpec.Kind.DEPLOYMENT && spec.members() > 1 && random.nextInt(3) == 0;
        List<ServiceFault> faults = new ArrayList<>(plain.faults);
        if (random.nextBoolean()) {
            faults.add(new ServiceFault(
                    random.nextInt(faults.getFirst().second() + 60),
                    NODE_AND_NEIGHBOUR_KINDS.get(random.nextInt(NODE_AND_NEIGHBOUR_KINDS.size())),
                    random.nextInt(15),
                    random.nextInt(60, 600)));
        }
        faults.removeIf(fault -> daemons && fault.kind() == Kind.SCALE);
        return new Story(
                seed,
                new ServiceSpec(
                        daemons ? ServiceSpec.Kind.DAEMON_SET : spec.kind(),
                        spec.members(),
                        spec.start(),
                        spec.readiness(),
                        daemons ? Budget.NONE : spec.budget(),
                        spec.group(),
                        spec.setting(),
                        shape),
                faults);
    }

    /** Draws a basic story, and may make it a pair, give it a primary, and add a fault of the network or an agent. */
    private static Story drawPlain(int seed) {
        Story basic = drawBasic(seed);
        SplittableRandom random = new SplittableRandom(~seed).split();
        ServiceSpec spec = basic.spec;
        int members = random.nextInt(4) == 0 && spec.members() == 3 ? 2 : spec.members();
        Setting setting = new Setting(random.nextBoolean() && spec.isStatefulSet(), false, pick(random, 0, 20, 60));
        List<ServiceFault> faults = new ArrayList<>(basic.faults);
        if (random.nextInt(3) > 0) {
            faults.add(new ServiceFault(
                    random.nextInt(faults.getLast().second() + 60),
                    NETWORK_AND_AGENT_KINDS.get(random.nextInt(NETWORK_AND_AGENT_KINDS.size())),
                    random.nextInt(15),
                    pick(random, 5, 20, 45, 120)));
        }
        return new Story(
                seed,
                new ServiceSpec(
                        spec.kind(), members, spec.start(), spec.readiness(), spec.budget(), spec.group(), setting),
                faults);
    }

    /** Draws a service with one to four faults, and sometimes the end of an agent or the leader among them. */
    static Story drawBasic(int seed) {
        SplittableRandom random = new SplittableRandom(seed).split().split();
        ServiceSpec spec = spec(random);
        List<ServiceFault> faults = new ArrayList<>();
        if (random.nextInt(8) == 0) {
            faults.add(new ServiceFault(0, Kind.SOFT_TAINT, random.nextInt(15), 0));
        }
        int second = 5;
        for (int left = pick(random, 1, 2, 2, 3, 3, 4); left > 0; left--) {
            ServiceFault fault = fault(random, spec, second);
            faults.add(fault);
            if (random.nextInt(6) == 0) {
                int later = second + random.nextInt(1, pick(random, 40, 200));
                Kind death = later % 2 == 0 ? Kind.KILL_AGENT : Kind.CRASH_AGENT;
                faults.add(
                        random.nextBoolean()
                                ? new ServiceFault(later, death, fault.member() + random.nextInt(4) / 3, 0)
                                : new ServiceFault(later, Kind.LOSE_LEADER, 0, 30));
            }
            second += random.nextInt(1, pick(random, 20, 90, 90, 400));
        }
        slowNeighbour(random, faults).ifPresent(faults::add);
        return new Story(seed, spec, faults);
    }

    /** A member that catches up often slows down the one that feeds it, and a repair of that one risks the quorum. */
    private static Optional<ServiceFault> slowNeighbour(SplittableRandom random, List<ServiceFault> faults) {
        return faults.stream()
                .filter(fault -> fault.kind() == Kind.CRASH || fault.kind() == Kind.DRAIN)
                .findFirst()
                .filter(_ -> random.nextInt(3) == 0)
                .map(away -> new ServiceFault(
                        away.second() + random.nextInt(1, 20), Kind.SLOW, away.member() + 1, random.nextInt(50, 400)));
    }

    private static ServiceSpec spec(SplittableRandom random) {
        ServiceSpec.Kind kind = pick(
                random,
                ServiceSpec.Kind.ORDERED_STATEFUL_SET,
                ServiceSpec.Kind.PARALLEL_STATEFUL_SET,
                ServiceSpec.Kind.DEPLOYMENT);
        int loadSeconds = random.nextInt(1, pick(random, 15, 90, 90, 200, 590));
        boolean hasProbe = random.nextInt(4) > 0;
        Start start = new Start(
                random.nextBoolean() ? 0 : random.nextInt(1, pick(random, 10, 120)),
                loadSeconds,
                hasProbe ? pick(random, 600, 600, loadSeconds / 2 * 2 + 60) : 0,
                // Under OrderedReady, a member that waits for a quorum would keep that quorum from being created.
                kind != ServiceSpec.Kind.ORDERED_STATEFUL_SET && random.nextInt(3) == 0);
        // Without a startup probe, patienceSeconds is the time for a start, so the owner sets it above the load.
        Group group = new Group(
                random.nextInt(6) > 0,
                random.nextInt(4) == 0,
                random.nextInt(4) > 0,
                random.nextInt(4) == 0,
                random.nextInt(6) == 0,
                Math.max(Group.DEFAULT_PATIENCE_SECONDS, hasProbe ? 0 : loadSeconds + 15));
        Budget budget = random.nextInt(4) == 0 ? Budget.QUORUM : pick(random, Budget.values());
        return new ServiceSpec(
                kind,
                pick(random, 1, 3, 3, 3, 3, 3, 5, 5),
                start,
                pick(random, Readiness.STRICT, Readiness.STRICT, Readiness.PATIENT, Readiness.PORT),
                random.nextInt(5) == 0 ? Budget.NONE : budget,
                group);
    }

    private static ServiceFault fault(SplittableRandom random, ServiceSpec spec, int second) {
        Kind kind = KINDS.get(random.nextInt(KINDS.size()));
        if (spec.start().initSeconds() > 0 && random.nextInt(40) == 0) {
            kind = Kind.HANG_IN_INIT;
        }
        int amount = switch (kind) {
            case SLOW -> random.nextInt(3) == 0 ? 0 : random.nextInt(5, 300);
            case LOSE_NODE -> random.nextInt(3) == 0 ? 0 : random.nextInt(30, 500);
            case DRAIN -> random.nextInt(30, 300);
            case SCALE -> pick(random, 0, 1, 1, 3, 3, 5, 5);
            default -> 0;
        };
        return new ServiceFault(second, kind, random.nextInt(15), amount);
    }

    @SafeVarargs
    private static <T> T pick(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
