package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The owner adds a member, changes a detection setting, and leaves mode Enforce meanwhile. */
public record OwnerChangesGroup() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.group.replicas++;
        pod.group.edit("'detection':{'indirectProbes':2}");
        pod.group.editRemediation(world.random.nextBoolean() ? "'mode':'Observe'" : "'mode':'DryRun'");
        world.after(seconds, () -> pod.group.editRemediation("'mode':'Enforce'"));
    }
}
