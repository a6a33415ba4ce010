package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The leader's node is lost, and a new replica starts when the fault ends. */
public record LeaderLost() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        world.operators.leader().ifPresent(leader -> leader.lose(seconds));
    }
}
