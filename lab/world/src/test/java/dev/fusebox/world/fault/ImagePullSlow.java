package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The pod is evicted, and new pods get the application's image only when the fault ends. */
public record ImagePullSlow() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.group.job.ifPresent(job -> job.imageReadyAt = world.now() + seconds);
        pod.evict();
    }
}
