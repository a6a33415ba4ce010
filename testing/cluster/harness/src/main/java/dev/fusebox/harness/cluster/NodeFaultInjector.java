package dev.fusebox.harness.cluster;

/** Injects faults from outside the pods, through the nodes of the embedded cluster. */
public record NodeFaultInjector(EmbeddedCluster cluster) implements FaultInjector {
    @Override
    public FaultTime inject(FaultKind fault, String namespace, MemberPod victim) {
        Target pod = new Target.Pod(namespace, victim.name());
        return switch (fault) {
            case APP -> cluster.kill(new Target.Container(namespace, victim.name(), SampleWorkload.APPLICATION));
            case KILL -> cluster.kill(pod);
            case HANG -> cluster.freeze(pod);
            case CUT -> cluster.cut(pod);
            case NODE -> cluster.cut(new Target.Node(victim.node()));
            case NONE -> new FaultTime(System.nanoTime(), System.nanoTime());
        };
    }

    @Override
    public void heal(FaultKind fault, String namespace, MemberPod victim) {
        if (!fault.killsContainers() && fault != FaultKind.NONE) {
            cluster.heal();
        }
    }
}
