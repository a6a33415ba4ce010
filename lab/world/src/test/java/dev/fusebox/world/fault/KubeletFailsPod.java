package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The kubelet ends the pod and marks it as failed, without a deletion. */
public record KubeletFailsPod() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.failByKubelet();
    }
}
