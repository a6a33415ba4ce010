package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The application's health check fails, until the fault ends or the application is restarted. */
public record ApplicationFails() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.setUnhealthy(true);
        world.after(seconds, () -> pod.setUnhealthy(false));
    }
}
