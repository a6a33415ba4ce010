package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The pod is deleted without a grace period, and runs until its kubelet notices. */
public record PodForceDeleted() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        world.api.remove(pod.path);
    }
}
