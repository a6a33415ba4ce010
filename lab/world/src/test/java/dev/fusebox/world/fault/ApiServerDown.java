package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The API server is down. */
public record ApiServerDown() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        world.api.setUp(false);
        world.after(seconds, () -> world.api.setUp(true));
    }
}
