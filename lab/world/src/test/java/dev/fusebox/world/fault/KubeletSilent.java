package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** The kubelet cannot reach the API server, and its pods are well. */
public record KubeletSilent() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.node.kubeletSilent = true;
        world.after(seconds, () -> pod.node.kubeletSilent = false);
    }
}
