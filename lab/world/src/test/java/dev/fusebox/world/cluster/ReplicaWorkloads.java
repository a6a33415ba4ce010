package dev.fusebox.world.cluster;

import dev.fusebox.operator.workload.sync.GroupsByLabel;

/** The loop with which a leading replica reads workloads and disruption budgets, without its thread. */
final class ReplicaWorkloads {
    private static final long TICK_NANOS = World.nanos(0.25);

    private ReplicaWorkloads() {}

    static void start(World world, Replica replica, Informers informers) {
        GroupsByLabel.Environment environment = new GroupsByLabel.Environment(
                true,
                namespace -> world.grants.unattendedNamespaces().contains(namespace),
                replica.link::sendBesideRepairs,
                (namespace, subject, event) -> world.log("  event " + event.reason() + ": " + event.message()),
                replica::submit,
                replica.leadership::isLeader,
                replica::nowNanos,
                world::wall,
                world.planned::nextDouble);
        replica.process.every(TICK_NANOS, new GroupsByLabel(informers.pods, informers::groups, environment)::tick);
    }
}
