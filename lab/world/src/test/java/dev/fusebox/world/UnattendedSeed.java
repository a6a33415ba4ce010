package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.AgentKilled;
import dev.fusebox.world.fault.AgentStopped;
import dev.fusebox.world.fault.AgentsLoseOperator;
import dev.fusebox.world.fault.ApiServerDown;
import dev.fusebox.world.fault.ApiServerFlaky;
import dev.fusebox.world.fault.EvictionsRefused;
import dev.fusebox.world.fault.Fault;
import dev.fusebox.world.fault.ImagePullSlow;
import dev.fusebox.world.fault.KubeletFailsPod;
import dev.fusebox.world.fault.KubeletSilent;
import dev.fusebox.world.fault.LastingFault;
import dev.fusebox.world.fault.LeaderLost;
import dev.fusebox.world.fault.NodeCutOff;
import dev.fusebox.world.fault.NodeRebooted;
import dev.fusebox.world.fault.OperatorPaused;
import dev.fusebox.world.fault.OwnerPauses;
import dev.fusebox.world.fault.PodEvicted;
import dev.fusebox.world.fault.PodForceDeleted;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of an unattended job through a fault that never heals. Consecutive seeds give each such fault each companion:
 * a second one, a fault that passes, or none. The seed draws the job, the cluster and the times.
 */
final class UnattendedSeed {
    /** Is below the ten minutes after which commands hand over to their controller, so that this hides no deadlock. */
    private static final int RECOVERY_SECONDS = 480;

    /** Outlasts Kubernetes' eviction from a silent node, and NCCL's ten minutes. The pods' grace is added. */
    private static final int TIMERS_SECONDS = 660;

    /** A process that cannot be killed holds its node's devices, so without a spare, the job waits for a new node first. */
    private static final int ROOM_SECONDS = 600;

    private static final int STEADY_SECONDS = 3;
    private static final List<LastingFault> LASTING = List.of(LastingFault.values());
    private static final List<Fault> PASSING = Stream.concat(
                    Stream.of(
                            new NodeCutOff(),
                            new AgentKilled(),
                            new AgentStopped(),
                            new NodeRebooted(),
                            new KubeletSilent(),
                            new PodEvicted(),
                            new PodForceDeleted(),
                            new KubeletFailsPod(),
                            new AgentsLoseOperator(),
                            new ImagePullSlow(),
                            new OwnerPauses(),
                            new EvictionsRefused(),
                            new LeaderLost(),
                            new OperatorPaused(),
                            new ApiServerDown(),
                            new ApiServerFlaky()),
                    Fault.ofControlPlane().stream())
            .toList();

    /** Has no factor in common with the number of lasting faults, so that both can advance with each seed. */
    private static final int COMPANIONS = LASTING.size() + PASSING.size() + 1;

    /** So many consecutive seeds have each pair once. */
    static final int PAIRS = LASTING.size() * COMPANIONS;

    private final int seed;
    private final SplittableRandom random;
    private final List<LastingFault> lasting = new ArrayList<>();
    private final List<Fault> passing = new ArrayList<>();

    /**
     * What a seed has shown.
     *
     * @param stalled why the job need not work again, if it does not
     * @param excused whether Kubernetes has replaced pods that still ran
     * @param seconds from the first fault until all ranks worked again
     */
    record Outcome(
            int seed,
            String faults,
            List<String> violations,
            Optional<String> stalled,
            boolean excused,
            double seconds) {
        @Override
        public String toString() {
            return "seed " + seed + ", " + faults + ": " + violations;
        }
    }

    UnattendedSeed(int seed) {
        this.seed = seed;
        random = new SplittableRandom(~seed);
        lasting.add(LASTING.get(seed % LASTING.size()));
        int companion = seed % COMPANIONS;
        if (companion < LASTING.size()) {
            lasting.add(LASTING.reversed().get(companion));
        } else if (companion < COMPANIONS - 1) {
            passing.add(PASSING.get(companion - LASTING.size()));
        }
        if (random.nextInt(10) == 0) {
            passing.add(new LeaderLost());
        }
    }

    /** Runs the seed, once. An exception counts as a violation. */
    Outcome run(Consumer<World> atEnd) {
        UnattendedJob.Shape shape = shape();
        int lostZones = Collections.frequency(lasting, LastingFault.ZONE_ISLAND);
        int zones = lostZones + random.nextInt(1, 4);
        String faults = shape.owner()
                + (shape.minMembers() < shape.pods() ? ", elastic, " : ", ")
                + Stream.concat(
                                lasting.stream(),
                                passing.stream().map(f -> f.getClass().getSimpleName()))
                        .map(Object::toString)
                        .collect(Collectors.joining(" + "));
        try (World world = new World(seed, nodes(shape, zones, lostZones), UnattendedJob.GRANTS)) {
            world.log(world.nodes.size() + " nodes in " + zones + " zones");
            world.nodes.forEach(node -> node.setZone("z" + world.nodes.indexOf(node) % zones));
            try {
                return play(world, start(world, shape), faults, shape);
            } catch (RuntimeException | AssertionError thrown) {
                world.log(Throwables.getStackTraceAsString(thrown));
                return new Outcome(seed, faults, List.of("the run threw: " + thrown), Optional.empty(), false, 0);
            } finally {
                atEnd.accept(world);
            }
        }
    }

    private UnattendedJob.Shape shape() {
        SimOwner owner = pick(List.of(SimOwner.values()));
        int nodes = pick(List.of(2, 2, 2, 3, 3, 3, 4, 4, 6));
        int podsPerNode = nodes <= 3 && random.nextInt(5) == 0 ? 2 : 1;
        int pods = nodes * podsPerNode;
        boolean elastic = pods > 2 && !owner.recreatesAllPods() && random.nextBoolean();
        return new UnattendedJob.Shape(
                owner,
                pods,
                podsPerNode,
                elastic ? random.nextInt(2, pods) : pods,
                pick(List.of(2, 5, 5, 10, 10, 30, 30, 30, 90, 600)),
                random.nextBoolean(),
                random.nextInt(16) == 0);
    }

    /** Returns a size of the cluster that leaves the job room after its faults. One cluster in ten is full. */
    private int nodes(UnattendedJob.Shape shape, int zones, int lostZones) {
        int used = shape.pods() / shape.podsPerNode();
        if (random.nextInt(10) == 0) {
            return used;
        }
        int needed =
                used + lasting.stream().mapToInt(fault -> fault.nodes(used)).sum() + random.nextInt(3);
        int nodes = lostZones == 0 ? needed : Math.ceilDiv(needed, zones - lostZones) * zones;
        // Only a tenth of the nodes may be tainted while they are alive.
        return Collections.frequency(lasting, LastingFault.BAD_NODE) > 1 ? 20 : nodes;
    }

    private UnattendedJob start(World world, UnattendedJob.Shape shape) {
        // At their full rate, the hub's ticks take half of a run's time.
        world.operators.busy = !shape.fastHeartbeats();
        // The leader's warm-up costs least without agents.
        world.run(Limits.WARM_UP_SECONDS - 10);
        UnattendedJob job = new UnattendedJob(world, shape);
        assertThat(world.runUntil(job::works, RECOVERY_SECONDS))
                .as("the job starts")
                .isTrue();
        world.run(random.nextDouble(3));
        if (shape.owner().finishes() && random.nextInt(4) == 0) {
            job.group
                    .pods()
                    .subList(pick(List.of(1, shape.pods() - 1)), shape.pods())
                    .forEach(job.job::finishCommand);
            world.run(random.nextDouble(5));
        }
        return job;
    }

    private Outcome play(World world, UnattendedJob job, String faults, UnattendedJob.Shape shape) {
        int graceSeconds = shape.graceSeconds();
        int usedNodes = shape.pods() / shape.podsPerNode();
        double begunAt = world.now();
        SimPod first = pick(job.group.pods());
        if (random.nextInt(4) > 0) {
            // Quick peers hide no overlap with a command that ignores SIGTERM.
            job.job.slowestPod = Optional.of(first);
        }
        double firstAt = passing.isEmpty() ? 0 : random.nextDouble(8);
        double calmAt = firstAt;
        world.after(firstAt, () -> lasting.getFirst().inject(world, job, first));
        for (LastingFault second : lasting.subList(1, lasting.size())) {
            calmAt += delay();
            world.after(calmAt, () -> second.inject(world, job, victim(job, first)));
        }
        for (Fault fault : passing) {
            double delay = delay();
            double seconds = random.nextDouble(1, pick(List.of(8, 20, 60)));
            calmAt = Math.max(calmAt, delay + seconds);
            world.after(delay, () -> {
                SimPod victim = victim(job, first);
                world.log(fault.getClass().getSimpleName() + " at " + victim + " for " + (int) seconds + " s");
                fault.inject(world, victim, seconds);
            });
        }
        world.run(calmAt);
        double endAt = world.now() + TIMERS_SECONDS + graceSeconds;
        long empty = world.nodes.stream()
                .filter(node -> node.takesPods() && node.pods().isEmpty())
                .count();
        // When a fault has just taken nodes, their pods have yet to fill the empty ones.
        long spares =
                Math.clamp(world.nodes.stream().filter(SimNode::reachesApi).count() - usedNodes, 0, empty);
        int roomSeconds =
                ROOM_SECONDS * (int) Math.max(0, Collections.frequency(lasting, LastingFault.UNKILLABLE) - spares);
        // A long grace may pass for each of three faults.
        boolean recovered = recovers(
                world, job, RECOVERY_SECONDS + roomSeconds + (graceSeconds > RECOVERY_SECONDS ? 3 * graceSeconds : 0));
        double seconds = world.now() - STEADY_SECONDS - begunAt;
        Optional<String> stalled = job.beyondRecovery().filter(why -> !recovered);
        world.run(Math.max(0, endAt - world.now()));
        List<String> violations = new ArrayList<>(job.violations());
        if (!recovered && stalled.isEmpty()) {
            violations.add("the job does not run again: " + job.group.reason("RemediationAllowed") + ", "
                    + job.group.reason("Stalled"));
        }
        return new Outcome(seed, faults, violations, stalled, job.job.referee.metKnownLimit(), seconds);
    }

    /** A further fault meets the first one's beginning, its detection, or its repair. */
    private double delay() {
        return random.nextDouble(pick(List.of(1, 12, 35, 50)));
    }

    private SimPod victim(UnattendedJob job, SimPod first) {
        return job.group.pods().isEmpty() ? first : pick(job.group.pods());
    }

    private static boolean recovers(World world, UnattendedJob job, double seconds) {
        double deadline = world.now() + seconds;
        while (world.runUntil(job::getsOn, deadline - world.now())) {
            if (!world.runUntil(() -> !job.getsOn(), STEADY_SECONDS)) {
                return true;
            }
        }
        return false;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
