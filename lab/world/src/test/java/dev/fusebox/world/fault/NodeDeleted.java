package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The machine and its Node are deleted. A new machine gets its name. */
public record NodeDeleted() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.node.powerOff();
        pod.node.delete();
        world.after(seconds, pod.node::powerOn);
    }
}
