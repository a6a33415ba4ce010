package dev.fusebox.world.cluster;

import java.util.Optional;
import java.util.OptionalLong;

/** A container that runs the {@link Program} without {@code fusebox-run}. */
final class BareApplication implements Application {
    /** A kubelet forgets its back-off after a container has run this long. */
    private static final int STEADY_SECONDS = 600;

    private final World world;
    private final SimPod pod;
    private final BareJob job;
    private SimProcess kubelet;
    private Optional<Command> command = Optional.empty();
    private boolean frozen;
    private int starts;
    private int backoffSeconds;

    private final class Command implements Program.Rank {
        final double startedAt = world.now();
        boolean exited;

        @Override
        public SimPod pod() {
            return pod;
        }

        @Override
        public boolean isUndisturbed() {
            return !exited && !frozen && !pod.isTerminating();
        }

        @Override
        public boolean hasExited() {
            return exited;
        }

        @Override
        public void fail(Crash how, OptionalLong step) {
            world.log("the command of " + pod + " fails: " + how);
            backoffSeconds = world.now() - startedAt >= STEADY_SECONDS ? 0 : backoffSeconds;
            crash();
        }
    }

    BareApplication(World world, SimPod pod, BareJob job) {
        this.world = world;
        this.pod = pod;
        this.job = job;
        this.kubelet = new SimProcess(world);
    }

    @Override
    public void start() {
        kubelet.afterSeconds(1.0 + backoffSeconds, () -> {
            if (!pod.isTerminating()) {
                world.log("the command of " + pod + " starts");
                starts++;
                command = Optional.of(new Command());
                job.program.started(command.get());
            }
        });
    }

    @Override
    public boolean runs() {
        return command.isPresent();
    }

    @Override
    public int starts() {
        return starts;
    }

    @Override
    public void crash() {
        command.ifPresent(running -> running.exited = true);
        if (command.isPresent() && !pod.outlivesKill) {
            command = Optional.empty();
            if (pod.group.restartsContainers()) {
                start();
                backoffSeconds = Math.clamp(2L * backoffSeconds, FIRST_BACKOFF_SECONDS, LONGEST_BACKOFF_SECONDS);
            }
        }
    }

    @Override
    public void kill() {
        crash();
        kubelet.end();
        kubelet = new SimProcess(world);
    }

    @Override
    public void setFrozen(boolean now) {
        frozen = now;
    }

    @Override
    public void terminate() {
        kubelet.after(World.nanos(job.saveSeconds), this::crash);
    }

    @Override
    public boolean hasTerminated() {
        return !runs();
    }
}
