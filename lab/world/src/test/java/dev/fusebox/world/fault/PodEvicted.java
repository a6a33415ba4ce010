package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** A descheduler or an autoscaler evicts the pod. */
public record PodEvicted() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.evict();
    }
}
