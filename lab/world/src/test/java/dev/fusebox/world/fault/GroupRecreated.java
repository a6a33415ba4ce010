package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The FailureGroup is deleted and created again, as by {@code kubectl replace --force}. */
public record GroupRecreated() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.group.recreate();
    }
}
