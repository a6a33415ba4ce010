package dev.fusebox.world.cluster;

import java.util.Optional;

/** An application without a supervisor: it holds a lifeline, starts with its agent, and ends soon after SIGTERM. */
final class PlainApplication implements Application {
    private final World world;
    private final SimPod pod;

    /** Closes the lifeline of the running application. */
    private Optional<Runnable> lifeline = Optional.empty();

    private int starts;
    private int backoffSeconds = FIRST_BACKOFF_SECONDS;

    PlainApplication(World world, SimPod pod) {
        this.world = world;
        this.pod = pod;
    }

    @Override
    public void start() {
        pod.agent().filter(agent -> !pod.isTerminating()).ifPresent(agent -> {
            starts++;
            lifeline = Optional.of(agent.openLifeline());
            pod.setUnhealthy(false);
            if (pod.node.crashesApplications) {
                agent.process.after(World.nanos(20), this::crash);
            }
        });
    }

    @Override
    public boolean runs() {
        return lifeline.isPresent();
    }

    @Override
    public int starts() {
        return starts;
    }

    @Override
    public void crash() {
        pod.agent()
                .ifPresent(agent -> agent.process.after(0, () -> {
                    if (runs()) {
                        end();
                        agent.process.after(World.nanos(backoffSeconds), this::start);
                        backoffSeconds = Math.min(LONGEST_BACKOFF_SECONDS, 2 * backoffSeconds);
                    }
                }));
    }

    @Override
    public void kill() {
        lifeline = Optional.empty();
    }

    @Override
    public void setFrozen(boolean now) {
        // Its timers are the agent's.
    }

    @Override
    public void terminate() {
        pod.agent().ifPresent(agent -> {
            double hook = world.planned.nextDouble(world.timing.hookSeconds);
            double exit = world.planned.nextDouble(world.timing.exitSeconds);
            agent.runPrestop(hook);
            agent.process.after(World.nanos(exit), this::end);
            agent.terminate(Math.max(hook, exit) + 0.05);
        });
    }

    @Override
    public boolean hasTerminated() {
        // A frozen agent gets SIGKILL.
        return !pod.agentRuns();
    }

    private void end() {
        lifeline.ifPresent(Runnable::run);
        lifeline = Optional.empty();
    }
}
