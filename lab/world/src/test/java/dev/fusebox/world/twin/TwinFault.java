package dev.fusebox.world.twin;

import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.NodeDefect;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.AgentStopped;
import dev.fusebox.world.fault.PodFrozen;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The faults of a twin seed, by what they belong to. */
enum TwinFault {
    // A process
    CRASH,
    UNRELATED_CRASHES,
    OUT_OF_MEMORY,
    CONTAINER_KILLED,
    HANG,
    SILENT_PAUSE,
    AGENT_STOPPED,
    AGENT_KILLED,
    ALL_AGENTS_STOPPED,
    AGENT_KILLED_THRICE,
    ALL_AGENTS_KILLED_THRICE,
    // A pod
    DEAD_MOUNT,
    POD_FROZEN,
    POD_FROZEN_BRIEFLY,
    POD_CUT_OFF,
    POD_PARTITIONED,
    TWO_PODS_CUT_OFF,
    EVEN_SPLIT,
    OPERATOR_LOST,
    UNKILLABLE,
    EVICTED,
    PREEMPTED,
    KUBELET_FAILS_POD,
    // A node
    NODE_LOST,
    NODE_CUT_OFF,
    NODE_CUT_OFF_BRIEFLY,
    NODE_DELETED,
    NODE_REBOOTED,
    NODE_DRAINED,
    NODE_QUARANTINED,
    NODE_WITHOUT_POD_NETWORK,
    NODE_WITHOUT_OPERATOR,
    BAD_NODE,
    BAD_DEVICE,
    FLAKY_GPU,
    GPU_ABORTS,
    GPU_HANGS,
    GPU_LOST,
    DEAD_LINK,
    SLOW_NODE,
    // All
    STORAGE_OUTAGE,
    OUTAGE_OF_ONE_RANK,
    BUG_IN_ONE_RANK,
    BUG_IN_ALL_RANKS,
    LEADER_LOST,
    OPERATORS_DOWN,
    API_SERVER_DOWN,
    AGENT_PORT_BLOCKED,
    ALL_AGENT_PORTS_BLOCKED,
    GROUP_DELETED;

    /** The faults that every plot draws from. Only {@link Plot#withFaultOfFusebox} adds the others. */
    static final List<TwinFault> DRAWN = Stream.of(values())
            .filter(fault -> fault.compareTo(ALL_AGENTS_STOPPED) < 0 || fault.compareTo(ALL_AGENTS_KILLED_THRICE) > 0)
            .filter(fault -> fault.compareTo(API_SERVER_DOWN) <= 0)
            .toList();

    /** Returns whether the fault hits only agents, the operator or the group, so that the twin does not have it. */
    boolean isOfFusebox() {
        return switch (this) {
            case AGENT_STOPPED,
                    AGENT_KILLED,
                    ALL_AGENTS_STOPPED,
                    AGENT_KILLED_THRICE,
                    ALL_AGENTS_KILLED_THRICE,
                    OPERATOR_LOST,
                    NODE_WITHOUT_OPERATOR,
                    LEADER_LOST,
                    OPERATORS_DOWN,
                    AGENT_PORT_BLOCKED,
                    ALL_AGENT_PORTS_BLOCKED,
                    GROUP_DELETED -> true;
            default -> false;
        };
    }

    boolean passes() {
        return switch (this) {
            case UNRELATED_CRASHES,
                    SILENT_PAUSE,
                    AGENT_STOPPED,
                    AGENT_KILLED,
                    ALL_AGENTS_STOPPED,
                    AGENT_KILLED_THRICE,
                    ALL_AGENTS_KILLED_THRICE,
                    POD_FROZEN_BRIEFLY,
                    NODE_CUT_OFF_BRIEFLY,
                    NODE_REBOOTED,
                    FLAKY_GPU,
                    STORAGE_OUTAGE,
                    OUTAGE_OF_ONE_RANK,
                    LEADER_LOST,
                    OPERATORS_DOWN,
                    API_SERVER_DOWN,
                    AGENT_PORT_BLOCKED,
                    ALL_AGENT_PORTS_BLOCKED,
                    GROUP_DELETED -> true;
            default -> false;
        };
    }

    /** Returns whether the fault can last for most of an hour. */
    boolean mayBeLong() {
        return this == FLAKY_GPU || this == STORAGE_OUTAGE || this == OPERATORS_DOWN || this == ALL_AGENT_PORTS_BLOCKED;
    }

    /** Returns whether the ranks stand still, which only their probes show. */
    boolean needsProbes() {
        return this == HANG || this == SILENT_PAUSE || this == GPU_HANGS;
    }

    /** A fault needs a process that works, or a pod that lives, so that it misses neither side. */
    boolean hasTarget(Side side, int index) {
        if (compareTo(DEAD_MOUNT) < 0 || this == UNKILLABLE || this == NODE_QUARANTINED) {
            return side.program.steadySeconds() > 0;
        }
        return compareTo(NODE_LOST) >= 0
                || side.workload.scheduled(index).filter(SimPod::isLive).isPresent();
    }

    void inject(Side side, int index, int seconds) {
        side.world.log(this + " at index " + index);
        if (compareTo(STORAGE_OUTAGE) >= 0) {
            hitAll(side, index, seconds);
        } else if (compareTo(NODE_LOST) >= 0) {
            hitNode(side, side.world.nodes.get(index), seconds);
        } else if (compareTo(DEAD_MOUNT) >= 0) {
            side.workload.scheduled(index).ifPresent(pod -> hitPod(side, pod, seconds));
        } else {
            side.workload.scheduled(index).ifPresent(pod -> hitProcess(side, pod, seconds));
        }
    }

    private void hitProcess(Side side, SimPod pod, int seconds) {
        switch (this) {
            case CRASH -> side.program.crash(pod, Crash.EXCEPTION);
            case UNRELATED_CRASHES -> {
                side.program.crash(pod, Crash.STORAGE);
                side.schedule(new Plot.Event(CRASH, pod.index(), seconds, 0));
            }
            case OUT_OF_MEMORY -> side.program.crash(pod, Crash.OUT_OF_MEMORY);
            case CONTAINER_KILLED -> pod.killForMemory();
            case HANG -> side.program.pause(Integer.MAX_VALUE);
            case SILENT_PAUSE -> {
                side.program.pause(seconds);
                side.excuses.ifPresent(excuses -> excuses.onSilentPause(seconds));
            }
            case AGENT_STOPPED -> new AgentStopped().inject(side.world, pod, seconds);
            case ALL_AGENTS_STOPPED ->
                pod.group.pods().forEach(each -> new AgentStopped().inject(side.world, each, seconds));
            case AGENT_KILLED -> AgentDeaths.once(pod);
            case AGENT_KILLED_THRICE -> AgentDeaths.thrice(side.world, pod, seconds);
            default -> pod.group.pods().forEach(each -> AgentDeaths.thrice(side.world, each, seconds));
        }
    }

    private void hitPod(Side side, SimPod pod, int seconds) {
        World world = side.world;
        switch (this) {
            case DEAD_MOUNT -> side.program.alwaysCrash(pod::equals, Crash.STORAGE);
            case POD_FROZEN -> pod.setFrozen(true);
            case POD_FROZEN_BRIEFLY -> new PodFrozen().inject(world, pod, seconds);
            case POD_CUT_OFF -> cutOff(world, pod);
            case POD_PARTITIONED -> world.split(List.of(pod));
            case TWO_PODS_CUT_OFF -> IntStream.range(0, 2).forEach(index -> POD_CUT_OFF.inject(side, index, 0));
            case EVEN_SPLIT ->
                world.split(pod.group.pods().stream()
                        .filter(other -> other.index() % 2 == pod.index() % 2)
                        .toList());
            case OPERATOR_LOST -> pod.operatorBlocked = true;
            case UNKILLABLE -> side.program.crashAndStay(pod);
            case EVICTED -> pod.evict();
            case PREEMPTED -> {
                side.workload.scheduler.taken.add(pod.node);
                world.api.whenUp(() -> world.api.delete(pod.path, Map.of()));
            }
            default -> pod.failByKubelet();
        }
    }

    private void hitNode(Side side, SimNode node, int seconds) {
        World world = side.world;
        switch (this) {
            case NODE_LOST -> node.powerOff();
            case NODE_CUT_OFF -> world.isolate(List.of(node));
            case NODE_CUT_OFF_BRIEFLY -> {
                node.setCutOff(true);
                world.after(seconds, () -> node.setCutOff(false));
            }
            case NODE_DELETED -> {
                node.powerOff();
                world.after(seconds, node::delete);
            }
            case NODE_REBOOTED -> {
                node.powerOff();
                world.after(seconds, node::powerOn);
            }
            case NODE_DRAINED -> {
                node.setUnschedulable(true);
                node.evictAll();
            }
            case NODE_QUARANTINED -> {
                node.setUnschedulable(true);
                node.pods().forEach(pod -> side.program.crash(pod, Crash.EXCEPTION));
            }
            case NODE_WITHOUT_OPERATOR -> forAllPodsOn(side, node, pod -> pod.operatorBlocked = true);
            case NODE_WITHOUT_POD_NETWORK -> forAllPodsOn(side, node, pod -> cutOff(world, pod));
            case FLAKY_GPU -> {
                node.defects.add(NodeDefect.GPU_RAISES);
                world.after(seconds, () -> node.defects.remove(NodeDefect.GPU_RAISES));
            }
            case GPU_ABORTS -> side.breakDown(node, NodeDefect.GPU_ABORTS);
            case GPU_HANGS -> side.breakDown(node, NodeDefect.GPU_HANGS);
            case GPU_LOST -> side.breakDown(node, NodeDefect.GPU_LOST);
            case SLOW_NODE -> side.slowDown(node);
            case DEAD_LINK -> side.breakDown(node, NodeDefect.DEAD_LINK);
            default -> {
                side.breakDown(node, NodeDefect.GPU_RAISES);
                forAllPodsOn(side, node, pod -> pod.unhealthyDevice |= this == BAD_DEVICE);
            }
        }
    }

    private void hitAll(Side side, int index, int seconds) {
        World world = side.world;
        switch (this) {
            case STORAGE_OUTAGE, OUTAGE_OF_ONE_RANK -> {
                double endAt = world.now() + seconds;
                side.program.alwaysCrash(
                        pod -> world.now() < endAt && (this == STORAGE_OUTAGE || pod.index() == index), Crash.STORAGE);
            }
            case BUG_IN_ONE_RANK, BUG_IN_ALL_RANKS -> {
                side.program.saves = false;
                side.program.alwaysCrash(pod -> this == BUG_IN_ALL_RANKS || pod.index() == index, Crash.EXCEPTION);
            }
            case OPERATORS_DOWN -> world.operators.loseAll(seconds);
            case AGENT_PORT_BLOCKED -> blockAgentPorts(side, pod -> pod.index() == index, seconds);
            case ALL_AGENT_PORTS_BLOCKED -> blockAgentPorts(side, _ -> true, seconds);
            case GROUP_DELETED -> side.job.ifPresent(job -> job.group.deleteFor(seconds));
            case LEADER_LOST -> world.operators.leader().ifPresent(leader -> leader.lose(seconds));
            default -> {
                world.api.setUp(false);
                world.after(seconds, () -> world.api.setUp(true));
            }
        }
    }

    /** A NetworkPolicy selects pods by their labels, so it blocks their successors too. */
    private static void blockAgentPorts(Side side, Predicate<SimPod> selected, int seconds) {
        Consumer<SimPod> block = pod -> {
            if (selected.test(pod)) {
                pod.setAgentPortBlocked(true);
            }
        };
        side.world.nodes.forEach(node -> node.pods().forEach(block));
        side.workload.onScheduled.add(block);
        side.world.after(seconds, () -> {
            side.workload.onScheduled.remove(block);
            side.world.nodes.forEach(node -> node.pods().forEach(pod -> pod.setAgentPortBlocked(false)));
        });
    }

    private static void forAllPodsOn(Side side, SimNode node, Consumer<SimPod> hit) {
        node.pods().forEach(hit);
        side.workload.onScheduled.add(pod -> {
            if (pod.node == node) {
                hit.accept(pod);
            }
        });
    }

    private static void cutOff(World world, SimPod pod) {
        world.split(List.of(pod));
        pod.operatorBlocked = true;
    }
}
