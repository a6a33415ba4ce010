package dev.fusebox.world.twin;

import dev.fusebox.world.cluster.ServerReplica;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.AgentStopped;
import dev.fusebox.world.fault.PodFrozen;

/** The faults of a server's seed. */
enum ServerFault {
    // Fusebox
    AGENT_KILLED,
    AGENT_KILLED_THRICE,
    AGENT_STOPPED,
    NODE_WITHOUT_OPERATOR,
    LEADER_LOST,
    OPERATORS_DOWN,
    AGENT_PORT_BLOCKED,
    AGENT_STOPPED_OFTEN,
    // The server
    CRASH,
    FROZEN,
    CUT_OFF,
    NODE_LOST,
    NODE_DRAINED;

    boolean isOfFusebox() {
        return compareTo(CRASH) < 0;
    }

    boolean hitsOperator() {
        return this == LEADER_LOST || this == OPERATORS_DOWN;
    }

    /** Returns whether the fault has a length. */
    boolean lasts() {
        return this != AGENT_KILLED && this != CRASH && this != NODE_LOST && this != NODE_DRAINED;
    }

    void inject(ServerSide side, ServerReplica replica, SimPod pod, int seconds) {
        World world = side.world;
        world.log(this + " at " + pod);
        switch (this) {
            case AGENT_KILLED -> AgentDeaths.once(pod);
            case AGENT_KILLED_THRICE -> AgentDeaths.thrice(world, pod, seconds);
            case AGENT_STOPPED -> new AgentStopped().inject(world, pod, seconds);
            case NODE_WITHOUT_OPERATOR -> side.blockOperator(pod.node, seconds);
            case LEADER_LOST -> world.operators.leader().ifPresent(leader -> leader.lose(seconds));
            case OPERATORS_DOWN -> world.operators.loseAll(seconds);
            case AGENT_PORT_BLOCKED -> side.blockAgentPort(pod, seconds);
            case AGENT_STOPPED_OFTEN -> stopOften(world, pod, seconds);
            case CRASH -> replica.crash(pod);
            case FROZEN -> new PodFrozen().inject(world, pod, seconds);
            case CUT_OFF -> {
                pod.setPeersBlocked(true);
                world.after(seconds, () -> pod.setPeersBlocked(false));
                side.blockOperator(pod, seconds);
            }
            case NODE_LOST -> pod.node.powerOff();
            case NODE_DRAINED -> {
                pod.node.setUnschedulable(true);
                pod.node.evictAll();
            }
        }
    }

    /** Stops the agent for 2 to 6 s at a time, and lets it run for 1 to 3 s in between. The fault's length picks both. */
    private static void stopOften(World world, SimPod pod, int seconds) {
        int stall = 2 + seconds % 5;
        int pause = 1 + seconds % 3;
        for (int at = 0; at < seconds; at += stall + pause) {
            int length = Math.min(stall, seconds - at);
            world.after(at, () -> new AgentStopped().inject(world, pod, length));
        }
    }
}
