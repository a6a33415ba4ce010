package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The supervised command exits with an error, up to three times while the fault lasts. */
public record CommandFails() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        Runnable fail = () -> pod.group.job.ifPresent(job -> job.failCommand(pod));
        fail.run();
        world.random.doubles(world.random.nextInt(3), 0, seconds).forEach(later -> world.after(later, fail));
    }
}
