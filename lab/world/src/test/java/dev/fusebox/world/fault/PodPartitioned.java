package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The pod cannot reach its peers, but still the operator. */
public record PodPartitioned() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.setPeersBlocked(true);
        world.after(seconds, () -> pod.setPeersBlocked(false));
    }
}
