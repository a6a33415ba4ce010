package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import java.util.List;

/** A network policy blocks the group's connections to the operator. */
public record AgentsLoseOperator() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        List<SimPod> pods = pod.group.pods();
        pods.forEach(each -> each.operatorBlocked = true);
        world.after(seconds, () -> pods.forEach(each -> each.operatorBlocked = false));
    }
}
