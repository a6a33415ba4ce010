package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The API server is down again and again, for up to 12 s. Requests fail, or hang. */
public record ShortOutages() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        world.api.outagesHang = world.random.nextBoolean();
        double start = 0;
        while (start < seconds) {
            double end = Math.min(seconds, start + world.random.nextDouble(3, 12));
            world.after(start, () -> world.api.setUp(false));
            world.after(end, () -> world.api.setUp(true));
            start = end + world.random.nextDouble(2, 50);
        }
    }
}
