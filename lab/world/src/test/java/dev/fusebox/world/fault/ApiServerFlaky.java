package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.RequestFault;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import java.util.EnumSet;
import java.util.List;

/** Up to a fifth of the requests of repairs fail, lose their reply, or read an old version. */
public record ApiServerFlaky() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        List<RequestFault> faults = List.copyOf(EnumSet.range(RequestFault.REQUEST_LOST, RequestFault.STALE_READ));
        double share = world.random.nextDouble(0.2);
        world.operators.requestsFail = true;
        world.operators.requestFaults = () ->
                world.random.nextDouble() < share ? faults.get(world.random.nextInt(faults.size())) : RequestFault.NONE;
        world.after(seconds, () -> {
            world.operators.requestsFail = false;
            world.operators.requestFaults = () -> RequestFault.NONE;
        });
    }
}
