package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The leader stands still, and then goes on where it was. */
public record OperatorPaused() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        world.operators.leader().ifPresent(leader -> leader.pause(seconds));
    }
}
