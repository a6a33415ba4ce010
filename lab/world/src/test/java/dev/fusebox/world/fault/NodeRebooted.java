package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The node is reset without a shutdown, and is back within a minute. */
public record NodeRebooted() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.node.powerOff();
        world.after(Math.min(seconds, world.random.nextDouble(10, 60)), pod.node::powerOn);
    }
}
