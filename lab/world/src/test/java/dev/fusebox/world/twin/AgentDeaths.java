package dev.fusebox.world.twin;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** Kills the agent of a pod, which comes back inside its container. */
final class AgentDeaths {
    private static final int START_SECONDS = 2;

    private AgentDeaths() {}

    static void once(SimPod pod) {
        pod.killAgent(START_SECONDS);
    }

    /** Spreads three deaths over that time. A death that finds no agent is left out. */
    static void thrice(World world, SimPod pod, int seconds) {
        once(pod);
        world.after(seconds / 2.0, () -> once(pod));
        world.after(seconds, () -> once(pod));
    }
}
