package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.Replica;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The connections of the leader's watches die without an error, and again every 20 s. New connections work. */
public record WatchesSilent() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        for (int second = 0; second < seconds; second += 20) {
            world.after(second, () -> world.operators.leader().ifPresent(Replica::silenceWatches));
        }
    }
}
