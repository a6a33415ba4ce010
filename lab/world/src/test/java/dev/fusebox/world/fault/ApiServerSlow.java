package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import java.util.List;

/** Each request of the operator is slow, renewals of the Lease too. At worst, some time out. */
public record ApiServerSlow() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        world.api.latencySeconds = world.pick(List.of(0.5, 2.0, 3.5, 4.9, 7.0));
        world.log("requests take up to " + world.api.latencySeconds + " s");
        world.after(seconds, () -> world.api.latencySeconds = 0);
    }
}
