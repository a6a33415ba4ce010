package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The application exits once, and its kubelet starts it again. */
public record ApplicationCrashes() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.crash();
    }
}
