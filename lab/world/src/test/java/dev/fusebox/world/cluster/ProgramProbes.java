package dev.fusebox.world.cluster;

/** Reports to each agent what the probe inside its rank sees of a {@link Program}. */
public final class ProgramProbes {
    private ProgramProbes() {}

    /** Begins to report once a second, and returns what stops that. */
    public static Runnable watch(World world, SimJob job, Program program) {
        return world.everySecond(() -> job.commands.stream()
                .filter(SimCommand::isUndisturbed)
                .forEach(command -> program.sight(command)
                        .ifPresent(sight -> command.pod
                                .agent()
                                .ifPresent(agent -> agent.sample(nanos -> WatchedRanks.sample(
                                        command, 1_000L * sight.stillSeconds(), sight.waits(), nanos))))));
    }
}
