package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** All processes of the pod stand still, and its kubelet notices nothing. */
public record PodFrozen() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.setFrozen(true);
        world.after(seconds, () -> pod.setFrozen(false));
    }
}
