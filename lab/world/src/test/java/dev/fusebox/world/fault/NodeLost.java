package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The node loses its power. */
public record NodeLost() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.node.powerOff();
        world.after(seconds, pod.node::powerOn);
    }
}
