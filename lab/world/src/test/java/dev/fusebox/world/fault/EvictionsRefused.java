package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** A PodDisruptionBudget allows no disruption. */
public record EvictionsRefused() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.group.setEvictionsRefused(true);
        world.after(seconds, () -> pod.group.setEvictionsRefused(false));
    }
}
