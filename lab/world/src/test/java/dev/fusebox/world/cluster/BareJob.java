package dev.fusebox.world.cluster;

import java.util.Optional;

/** The twin of an {@link UnattendedJob}: the same workload in a cluster without Fusebox. */
public final class BareJob {
    public final SimGroup group;
    public final IndexedWorkload workload;
    final Program program;

    /** How long a command runs on after SIGTERM. */
    final double saveSeconds;

    /** Adds the job, and removes the operator from the world. */
    public BareJob(World world, UnattendedJob.Shape shape, FailurePolicy policy, Program program, double saveSeconds) {
        this(world, "job", shape, policy, program, saveSeconds);
    }

    /** Adds such a job in that namespace. */
    public BareJob(
            World world,
            String name,
            UnattendedJob.Shape shape,
            FailurePolicy policy,
            Program program,
            double saveSeconds) {
        this.program = program;
        this.saveSeconds = saveSeconds;
        world.operators.close();
        world.referee.stop.run();
        group = world.addGroup(name, shape.pods(), "'podAction':'None'");
        group.owner = shape.owner();
        group.bare = Optional.of(this);
        workload = new IndexedWorkload(world, group, shape.podsPerNode(), policy);
    }
}
