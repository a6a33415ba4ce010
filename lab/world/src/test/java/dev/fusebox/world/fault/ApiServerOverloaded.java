package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import java.util.List;

/** The API server answers a share of all requests of the operator with 429 or 503. */
public record ApiServerOverloaded() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        world.api.refusedShare = world.pick(List.of(0.1, 0.3, 0.6, 0.9));
        world.log("the share of refused requests is " + world.api.refusedShare);
        world.after(seconds, () -> world.api.refusedShare = 0);
    }
}
