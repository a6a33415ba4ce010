package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The owner adds a pause request. */
public record OwnerPauses() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.group.editRemediation("'pauseRequests':['an upgrade']");
        world.after(seconds, () -> pod.group.editRemediation("'pauseRequests':[]"));
    }
}
