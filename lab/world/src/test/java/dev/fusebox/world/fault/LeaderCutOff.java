package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The leader alone cannot reach the API server. Its requests fail, or hang. */
public record LeaderCutOff() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        world.api.outagesHang = world.random.nextBoolean();
        world.operators.leader().ifPresent(leader -> leader.cutOff(seconds));
    }
}
