package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimJob;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The supervised command exits with 0. Those of the other pods work on, and fail after that time. */
public record CommandFinishesEarly() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        SimJob job = pod.group.job.orElseThrow();
        job.finishCommand(pod);
        world.after(seconds, () -> pod.group.pods().forEach(job::failCommand));
    }
}
