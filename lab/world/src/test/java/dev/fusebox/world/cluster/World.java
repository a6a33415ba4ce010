package dev.fusebox.world.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.lab.sim.world.Hosts;
import dev.fusebox.operator.rules.Grants;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * A cluster in virtual time, on the simulator's network. The same seed and calls give the same run. Times are seconds.
 * Not thread-safe.
 */
public final class World implements AutoCloseable {
    public static final String TEMPLATE = "/apis/fence.example/v1/namespaces/fusebox-system/fencetemplates/fence";

    /** The settings that hand a node to the remediator of {@link #TEMPLATE}. */
    public static final String FENCE = "'nodeAction':'RemediationTemplate','remediationTemplate':"
            + "{'apiVersion':'fence.example/v1','kind':'FenceTemplate','name':'fence'}";

    private static final int FEW_PODS = 128;
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    public final SplittableRandom random;

    /** Draws the timing of planned changes. It is a stream of its own, so that it changes no other draw of a seed. */
    final SplittableRandom planned;

    public final PlannedTiming timing = new PlannedTiming();
    public final ApiServer api = new ApiServer();
    public final List<SimNode> nodes = new ArrayList<>();
    public final List<SimGroup> groups = new ArrayList<>();
    public final Operators operators;
    public final Referee referee;
    public final Hosts hosts;
    final Grants grants;
    final Alarms alarms;

    /** All pods that ever existed, unless they were forgotten. */
    final List<SimPod> pods = new ArrayList<>();

    private final List<String> timeline = new ArrayList<>();
    private final int maxPods;
    private int usedHosts;
    private int retiredGroups;

    /** Creates a cluster with that many nodes, two replicas of the operator, and no group. */
    public World(long seed, int nodeCount) {
        this(seed, nodeCount, new Grants(Set.of("job", "other"), Set.of(), true, true));
    }

    /** Creates such a cluster, whose operator has those grants. */
    public World(long seed, int nodeCount, Grants grants) {
        this(seed, nodeCount, grants, FEW_PODS);
    }

    /** Creates such a cluster, in which that many pods can be created in all. */
    public World(long seed, int nodeCount, Grants grants, int maxPods) {
        this.maxPods = maxPods;
        this.grants = grants;
        random = new SplittableRandom(seed);
        planned = new SplittableRandom(seed).split();
        hosts = new Hosts(maxPods, seed);
        alarms = new Alarms(hosts);
        api.model.clock(this::wall);
        api.store(TEMPLATE, "{'metadata':{'name':'fence'},'spec':{'template':{'spec':{'how':'off'}}}}");
        for (int i = 0; i < nodeCount; i++) {
            nodes.add(new SimNode(this, "n" + i));
        }
        operators = new Operators(this);
        referee = new Referee(this);
        // All nodes become ready, so that pods are spread over them.
        run(2);
    }

    /** Adds a workload and its group in mode Enforce, with further fields of {@code spec.remediation}. */
    public SimGroup addGroup(String name, int members, String remediation) {
        SimGroup group = new SimGroup(this, name, members, remediation, 1_000 * retiredGroups + 1);
        groups.add(group);
        return group;
    }

    /** Deletes the group and its workload, and its pods by force. A new group may then take its name. */
    public void retire(SimGroup group) {
        groups.remove(group);
        retiredGroups++;
        group.delete();
    }

    void add(SimPod pod) {
        pods.add(pod);
        pod.node.placed.add(pod);
    }

    /** Forgets the pods that have ended and are deleted, which would slow a long run down. */
    public void forgetDeletedPods() {
        Set<SimPod> deleted =
                pods.stream().filter(pod -> pod.isGone() && !api.has(pod.path)).collect(Collectors.toSet());
        pods.removeAll(deleted);
        for (SimPod pod : deleted) {
            pod.node.placed.remove(pod);
            referee.notices.forget(pod);
        }
    }

    /** Returns whether the network has no room for another pod with an agent. */
    public boolean isOutOfHosts() {
        return usedHosts >= maxPods && groups.stream().anyMatch(SimGroup::hasAgents);
    }

    /** Returns the host of the pod with that number. Pods without an agent send nothing, and so may share one. */
    int hostOf(int number) {
        return number % maxPods;
    }

    /** Returns an unused number on the network. */
    public int nextHost() {
        return usedHosts++;
    }

    /** Makes the nodes an island for ever. Their pods reach each other, and nothing else. */
    public void isolate(List<SimNode> island) {
        island.forEach(node -> node.onIsland = true);
        split(island.stream().flatMap(node -> node.pods().stream()).toList());
    }

    /** Separates the pods from all other pods for ever. They still reach each other and the operator. */
    public void split(List<SimPod> side) {
        side.forEach(pod -> pod.splits.add(side));
        hosts.split(side.stream().map(pod -> pod.host).toList());
    }

    /** Runs until the groups have formed and the leader may act. */
    public void warmUp() {
        run(70);
        assertThat(groups).as(this::timeline).allMatch(SimGroup::isWhole);
    }

    public void run(double seconds) {
        hosts.run(nanos(seconds));
    }

    /** Runs until the condition holds, at most for that long. Returns whether it holds. */
    public boolean runUntil(BooleanSupplier condition, double seconds) {
        double end = now() + seconds;
        while (!condition.getAsBoolean() && now() < end) {
            run(0.5);
        }
        return condition.getAsBoolean();
    }

    /** Runs the task after that time. A wait of up to a second, as in a loop, is put off by skipped time. */
    public void after(double seconds, Runnable task) {
        if (seconds > 1) {
            alarms.add(nanos(seconds), false, task);
        } else {
            hosts.after(nanos(seconds), task);
        }
    }

    /** Runs a task that harms no job, such as a repair. {@link IdleTime} may skip almost all the time until then. */
    public void afterIdleTime(double seconds, Runnable task) {
        alarms.add(nanos(seconds), true, task);
    }

    /** Keeps {@link IdleTime} from skipping past that time, at which a controller that polls will act. */
    void wakeAfter(double seconds) {
        after(seconds, () -> {});
    }

    /** Runs the task once per second, and returns what stops that. */
    public Runnable everySecond(Runnable task) {
        SimProcess controller = new SimProcess(this);
        after(random.nextDouble(), () -> controller.every(nanos(1), task));
        return controller::end;
    }

    /** Draws one of the choices. */
    public <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    public double now() {
        return alarms.nowNanos() / 1e9;
    }

    public Instant wall() {
        return START.plusNanos(alarms.nowNanos());
    }

    public static long nanos(double seconds) {
        return (long) (seconds * 1e9);
    }

    /** Adds a line to the timeline. */
    public void log(String line) {
        alarms.stir();
        timeline.add(String.format(Locale.ROOT, "%8.3f %s", now(), line));
    }

    /** Returns the faults, statuses, events and actions so far. */
    public String timeline() {
        return "\n" + String.join("\n", timeline) + "\n";
    }

    @Override
    public void close() {
        operators.close();
        pods.forEach(SimPod::removeFiles);
    }
}
