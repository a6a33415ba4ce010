package dev.fusebox.world.cluster;

import java.util.Optional;
import java.util.OptionalLong;

/** A container that runs a rank of a server without {@code fusebox-run}, with or without an agent beside it. */
final class ServerApplication implements Application {
    private final World world;
    private final SimPod pod;
    private final ServerReplica replica;
    private Optional<Rank> rank = Optional.empty();
    private int starts;

    private final class Rank implements Program.Rank {
        @Override
        public SimPod pod() {
            return pod;
        }

        @Override
        public boolean isUndisturbed() {
            return !hasExited() && !pod.isFrozen() && !pod.isTerminating();
        }

        @Override
        public boolean hasExited() {
            return !rank.equals(Optional.of(this));
        }

        @Override
        public void fail(Crash how, OptionalLong step) {
            world.log("the server of " + pod + " fails: " + how);
            crash();
        }
    }

    ServerApplication(World world, SimPod pod, ServerReplica replica) {
        this.world = world;
        this.pod = pod;
        this.replica = replica;
    }

    /** The controller recreates the pod at its first restart, so there is no back-off. */
    @Override
    public void start() {
        world.after(1, () -> {
            if (!pod.isTerminating() && pod.node.reachesApi() && rank.isEmpty()) {
                starts++;
                rank = Optional.of(new Rank());
                replica.started(rank.get());
            }
        });
    }

    @Override
    public boolean runs() {
        return rank.isPresent();
    }

    @Override
    public int starts() {
        return starts;
    }

    @Override
    public void crash() {
        kill();
        start();
    }

    @Override
    public void kill() {
        rank = Optional.empty();
    }

    @Override
    public void setFrozen(boolean now) {
        // The rank asks its pod.
    }

    @Override
    public void terminate() {
        pod.agent().ifPresent(agent -> agent.runPrestop(world.planned.nextDouble(0.6)));
        double killAt = world.now() + ServerSpec.GRACE_SECONDS;
        world.after(runs() ? ServerSpec.SHUTDOWN_SECONDS : 1, () -> endOnceAwake(killAt));
    }

    private void endOnceAwake(double killAt) {
        if (pod.isFrozen() && world.now() < killAt) {
            world.after(1, () -> endOnceAwake(killAt));
        } else {
            kill();
            pod.agent().ifPresent(agent -> agent.terminate(0.1));
        }
    }

    /** An agent that does not run gets SIGKILL. */
    @Override
    public boolean hasTerminated() {
        return !runs() && !pod.agentRuns();
    }
}
