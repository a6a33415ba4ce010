package dev.fusebox.world.twin;

import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.UnattendedJob;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** All that both sides of a seed share. Pod i begins on node i. */
record Plot(int seed, Manifest manifest, int pods, Cluster cluster, Code code, List<Event> events) {
    private static final List<TwinFault> ADDED = List.of(
            TwinFault.AGENT_PORT_BLOCKED,
            TwinFault.ALL_AGENT_PORTS_BLOCKED,
            TwinFault.GROUP_DELETED,
            TwinFault.GROUP_DELETED);

    private static final List<TwinFault> CUTS = List.of(
            TwinFault.POD_CUT_OFF, TwinFault.TWO_PODS_CUT_OFF, TwinFault.NODE_CUT_OFF, TwinFault.NODE_CUT_OFF_BRIEFLY);

    /**
     * The cluster.
     *
     * @param autoscalerSeconds 0 for no autoscaler
     * @param budget whether a PodDisruptionBudget refuses all evictions
     * @param unfitNodes further nodes, which the job does not fit
     * @param checker whether a health checker cordons a node with a defect
     */
    record Cluster(
            int spareNodes,
            int autoscalerSeconds,
            Placement placement,
            boolean budget,
            int unfitNodes,
            boolean checker) {}

    /** How the scheduler chooses among the nodes that have room. */
    enum Placement {
        FIRST_FIT,
        DRAWN,
        PINNED,
        ONE_POOL
    }

    /** The program, and its pods' grace period. */
    record Code(int startSeconds, int graceSeconds, int saveSeconds, boolean reportsSteps, boolean failsWithPeers) {}

    /** A fault at the pod or node with that index, at a time after the first fault. Some last for {@code seconds}. */
    record Event(TwinFault fault, int index, int at, int seconds) {}

    /** Consecutive seeds go through the first faults. Half of them add a second one. */
    static Plot draw(int seed) {
        SplittableRandom random = new SplittableRandom(~seed);
        Manifest drawn = pick(random, Manifest.drawn());
        Manifest manifest = Manifest.valueOf(System.getProperty("fusebox.world.manifest", drawn.name()));
        int pods = pick(random, List.of(2, 2, 2, 3, 3, 4));
        List<TwinFault> faults = TwinFault.DRAWN;
        List<Event> events = new ArrayList<>();
        TwinFault first = faults.get(seed % faults.size());
        events.add(new Event(first, random.nextInt(pods), 0, length(random, first)));
        if (random.nextBoolean()) {
            TwinFault second = pick(random, faults);
            events.add(new Event(
                    second,
                    random.nextInt(pods),
                    random.nextInt(pick(random, List.of(2, 20, 60, 200))),
                    length(random, second)));
        }
        int grace = pick(random, List.of(10, 30, 30, 30, 30, 30, 90, 90, 120, 600));
        int start =
                random.nextInt(20) == 0 ? random.nextInt(300, 1_201) : pick(random, List.of(5, 10, 20, 30, 60, 120));
        return new Plot(
                seed,
                manifest,
                pods,
                cluster(random, manifest.owner, pods),
                new Code(
                        start,
                        grace,
                        Math.min(grace, pick(random, List.of(1, 5, 60))),
                        random.nextBoolean(),
                        random.nextBoolean()),
                events);
    }

    /**
     * Returns the seed's plot if it has a fault of an agent or the operator. An agent's fault may then hit all pods, or
     * return. One in eight of the other seeds gains blocked ports or a deleted group.
     */
    static Optional<Plot> withFaultOfFusebox(int seed) {
        Plot plot = draw(seed);
        SplittableRandom random = new SplittableRandom(seed).split();
        List<Event> events =
                plot.events.stream().map(event -> widen(random, event)).toList();
        if (events.stream().anyMatch(event -> event.fault.isOfFusebox())) {
            return Optional.of(plot.with(events));
        }
        SplittableRandom added = random.split();
        return added.nextInt(8) == 0 ? Optional.of(plot.with(plot.withAddedFault(added))) : Optional.empty();
    }

    /** The added fault comes alone, or near the seed's first fault. A deletion may also come during a cut. */
    private List<Event> withAddedFault(SplittableRandom random) {
        TwinFault fault = pick(random, ADDED);
        int index = random.nextInt(pods);
        int seconds = length(random, fault);
        int delay = random.nextInt(pick(random, List.of(2, 20, 60)));
        Event first = events.getFirst();
        return switch (random.nextInt(fault == TwinFault.GROUP_DELETED ? 5 : 3)) {
            case 0 -> List.of(new Event(fault, index, 0, seconds));
            case 1 ->
                List.of(new Event(fault, index, 0, seconds), new Event(first.fault, first.index, delay, first.seconds));
            case 2 -> List.of(first, new Event(fault, index, delay, seconds));
            default ->
                List.of(
                        new Event(pick(random, CUTS), index, 0, first.seconds),
                        new Event(fault, index, delay, seconds));
        };
    }

    private Plot with(List<Event> others) {
        return new Plot(seed, manifest, pods, cluster, code, others);
    }

    private static Event widen(SplittableRandom random, Event event) {
        if (event.fault == TwinFault.AGENT_STOPPED && random.nextBoolean()) {
            return new Event(TwinFault.ALL_AGENTS_STOPPED, event.index, event.at, random.nextInt(2, 16));
        }
        if (event.fault == TwinFault.AGENT_KILLED) {
            TwinFault fault = pick(
                    random, List.of(event.fault, TwinFault.AGENT_KILLED_THRICE, TwinFault.ALL_AGENTS_KILLED_THRICE));
            return new Event(fault, event.index, event.at, event.seconds);
        }
        return event;
    }

    private static Cluster cluster(SplittableRandom random, SimOwner owner, int pods) {
        boolean budget = random.nextInt(10) == 0;
        boolean checker = random.nextInt(3) == 0;
        boolean special = random.nextInt(5) == 0;
        if (special && owner.isJob() && owner != SimOwner.JOB) {
            return new Cluster(pods, 0, Placement.ONE_POOL, budget, 0, checker);
        }
        return new Cluster(
                pick(random, List.of(0, 1, 1, 2, 3)),
                random.nextBoolean() ? random.nextInt(120, 721) : 0,
                special && !owner.finishes()
                        ? Placement.PINNED
                        : pick(random, List.of(Placement.FIRST_FIT, Placement.DRAWN)),
                budget,
                random.nextInt(2),
                checker);
    }

    private static int length(SplittableRandom random, TwinFault fault) {
        return random.nextInt(5, pick(random, fault.mayBeLong() ? List.of(90, 900, 2_700) : List.of(20, 90, 300)));
    }

    static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    UnattendedJob.Shape shape() {
        return new UnattendedJob.Shape(manifest.owner, pods, 1, pods, code.graceSeconds, false, false);
    }

    boolean hasSlowNode() {
        return events.stream().anyMatch(event -> event.fault == TwinFault.SLOW_NODE);
    }

    /** Returns when the last fault has begun, and those that pass have passed. */
    int calmAt() {
        return events.stream()
                .mapToInt(event -> event.at + (event.fault.passes() ? event.seconds : 0))
                .max()
                .orElse(0);
    }

    @Override
    public String toString() {
        return "seed %d: %s of %d, %s, %s, %s"
                .formatted(
                        seed,
                        manifest,
                        pods,
                        events.stream()
                                .map(event -> event.fault + " at " + event.index + " from " + event.at
                                        + (event.fault.passes() ? " for " + event.seconds : ""))
                                .toList(),
                        cluster,
                        code);
    }
}
