package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** An administrator runs {@code kubectl drain}, and {@code kubectl uncordon} after the work. */
public record NodeDrained() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        SimNode node = pod.node;
        world.api.whenUp(() -> {
            node.setUnschedulable(true);
            node.heldByPerson = true;
            node.evictAll();
        });
        Runnable stopRetries = world.everySecond(
                () -> node.pods().stream().filter(SimPod::isLive).forEach(SimPod::evict));
        world.after(
                seconds,
                () -> world.api.whenUp(() -> {
                    stopRetries.run();
                    node.heldByPerson = false;
                    node.setUnschedulable(false);
                }));
    }
}
