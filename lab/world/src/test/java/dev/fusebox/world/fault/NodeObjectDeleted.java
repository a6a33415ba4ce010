package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** Only the Node is deleted. Its machine runs on, and registers again once it reaches the API server. */
public record NodeObjectDeleted() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.node.delete();
    }
}
