package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The node loses its network, and its pods go on running. */
public record NodeCutOff() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.node.setCutOff(true);
        world.after(seconds, () -> pod.node.setCutOff(false));
    }
}
