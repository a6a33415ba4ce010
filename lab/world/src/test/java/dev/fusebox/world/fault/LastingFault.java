package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The faults of an unattended job that never heal. Only a new pod gets away from them. */
public enum LastingFault {
    NODE_LOST,
    NODE_CUT_OFF,
    /** The cloud reports the machine as off, at once or after the node has become NotReady. */
    MACHINE_STOPPED,
    /** The machine is off, or runs on without a network. */
    NODE_DELETED,
    /** The pod reaches neither its peers nor the operator. */
    POD_CUT_OFF,
    /** The pod still reaches the operator. */
    POD_PARTITIONED,
    POD_FROZEN,
    /** The job restarts, and the pod's command survives SIGKILL. */
    UNKILLABLE,
    /** Two nodes lose their power. */
    RACK_LOST,
    /** Two nodes reach only each other. */
    RACK_ISLAND,
    /** All nodes of a zone, spare ones too, reach only each other. */
    ZONE_ISLAND,
    /** Each command on the node crashes soon after its start. */
    BAD_NODE,
    /** The node is lost, and so is that of the next new pod, while that pod is Pending. */
    REPLACEMENT_LOST,
    /** All nodes of the job but that of one other pod lose their power, or become an island. */
    MOST_LOST,
    /** The pod reaches its peers, but not the operator. */
    OPERATOR_LOST;

    /** Returns how many nodes the fault takes away. A zone's nodes are not counted. */
    public int nodes(int ofJob) {
        return switch (this) {
            case POD_CUT_OFF, POD_PARTITIONED, POD_FROZEN, UNKILLABLE, ZONE_ISLAND, OPERATOR_LOST -> 0;
            case MOST_LOST -> ofJob - 1;
            case NODE_LOST, NODE_CUT_OFF, MACHINE_STOPPED, NODE_DELETED, BAD_NODE -> 1;
            case RACK_LOST, RACK_ISLAND, REPLACEMENT_LOST -> 2;
        };
    }

    /** Begins the fault at the pod or its node. */
    public void inject(World world, UnattendedJob job, SimPod pod) {
        SimNode node = pod.node;
        world.log(this + " at " + pod + " on " + node);
        switch (this) {
            case NODE_LOST -> node.powerOff();
            case NODE_CUT_OFF -> world.isolate(List.of(node));
            case MACHINE_STOPPED -> {
                node.powerOff();
                world.after(world.pick(List.of(1, 10, 55)), () -> node.addTaint(SimNode.SHUTDOWN));
            }
            case NODE_DELETED -> {
                world.pick(List.of(NODE_LOST, NODE_CUT_OFF)).inject(world, job, pod);
                world.after(world.random.nextDouble(15), node::delete);
            }
            case POD_CUT_OFF -> {
                world.split(List.of(pod));
                pod.operatorBlocked = true;
            }
            case POD_PARTITIONED -> world.split(List.of(pod));
            case POD_FROZEN -> pod.setFrozen(true);
            case OPERATOR_LOST -> pod.operatorBlocked = true;
            case MOST_LOST -> loseMost(world, job, node);
            case UNKILLABLE -> {
                job.job.unkillable.add(pod);
                job.requestBurn(pod);
            }
            case RACK_LOST -> rack(world, node).forEach(SimNode::powerOff);
            case RACK_ISLAND -> world.isolate(rack(world, node));
            case ZONE_ISLAND ->
                world.isolate(world.nodes.stream()
                        .filter(other -> other.zone().equals(node.zone()))
                        .toList());
            case BAD_NODE ->
                job.alwaysCrash(
                        other -> other.node == node, world.pick(List.of(Crash.EXIT, Crash.EXCEPTION, Crash.SEGFAULT)));
            case REPLACEMENT_LOST -> {
                node.powerOff();
                loseNextNode(world, job);
            }
        }
    }

    private static List<SimNode> rack(World world, SimNode node) {
        return List.of(node, world.nodes.get((world.nodes.indexOf(node) + 1) % world.nodes.size()));
    }

    private static void loseNextNode(World world, UnattendedJob job) {
        AtomicInteger scheduled = new AtomicInteger();
        job.workload.onScheduled.add(next -> {
            if (scheduled.getAndIncrement() == 0) {
                NODE_LOST.inject(world, job, next);
            }
        });
    }

    private static void loseMost(World world, UnattendedJob job, SimNode first) {
        List<SimNode> lost = Stream.concat(
                        Stream.of(first),
                        job.group.pods().stream()
                                .map(pod -> pod.node)
                                .filter(node -> node != first)
                                .distinct()
                                .skip(1))
                .toList();
        if (world.random.nextBoolean()) {
            lost.forEach(SimNode::powerOff);
        } else {
            world.isolate(lost);
        }
    }
}
