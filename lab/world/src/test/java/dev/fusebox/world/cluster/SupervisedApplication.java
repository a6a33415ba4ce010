package dev.fusebox.world.cluster;

import java.util.Optional;

/** A container that runs {@code fusebox-run}. Its kubelet starts it after a delay, and honours the grace period. */
final class SupervisedApplication implements Application {
    /** The least time that a kubelet leaves between SIGTERM and SIGKILL. */
    private static final int SHORTEST_GRACE_SECONDS = 2;

    private final World world;
    private final SimPod pod;
    private final SimJob job;
    private final double imageReadyAt;

    /** The kubelet's timers for this pod, which need no API server. */
    private SimProcess kubelet;

    private Optional<SimSupervisor> supervisor = Optional.empty();
    private boolean frozen;
    private double hookEndsAt;
    private int starts;
    private int backoffSeconds = FIRST_BACKOFF_SECONDS;

    SupervisedApplication(World world, SimPod pod, SimJob job) {
        this.world = world;
        this.pod = pod;
        this.job = job;
        this.imageReadyAt = job.imageReadyAt;
        this.kubelet = new SimProcess(world);
    }

    @Override
    public void start() {
        double pull = Math.max(0, imageReadyAt - world.now());
        kubelet.afterSeconds(pull + job.random.nextDouble(0.1, 4), this::startContainer);
    }

    private void startContainer() {
        if (!pod.isTerminating()) {
            starts++;
            supervisor = Optional.of(new SimSupervisor(world, pod, job, starts, this::onExit));
            pod.setUnhealthy(false);
            setFrozen(frozen);
        }
    }

    private void onExit() {
        supervisor = Optional.empty();
        if (pod.isTerminating()) {
            endAgent();
        } else if (pod.group.restartsContainers()) {
            // The first restart has no back-off.
            double delay = starts == 1 ? job.random.nextDouble(0.2, 2) : backoffSeconds;
            backoffSeconds = Math.min(LONGEST_BACKOFF_SECONDS, starts == 1 ? backoffSeconds : 2 * backoffSeconds);
            kubelet.afterSeconds(delay, this::startContainer);
        }
    }

    @Override
    public boolean runs() {
        return supervisor.isPresent();
    }

    @Override
    public int starts() {
        return starts;
    }

    @Override
    public void crash() {
        supervisor.ifPresent(running -> running.exit("is killed"));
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
        supervisor.ifPresent(running -> running.setFrozen(now));
    }

    @Override
    public void terminate() {
        // For a pod that was deleted by force, kubelets differ.
        int seconds = world.api.has(pod.path) || job.random.nextBoolean()
                ? job.settings.terminationGraceSeconds()
                : SHORTEST_GRACE_SECONDS;
        world.log("the kubelet ends " + pod + " within " + seconds + " s");
        pod.agent().ifPresent(agent -> {
            double hook = job.random.nextDouble(0.6);
            hookEndsAt = world.now() + hook;
            agent.runPrestop(hook);
        });
        supervisor.ifPresentOrElse(SimSupervisor::onSigterm, this::endAgent);
        kubelet.after(World.nanos(seconds), this::crash);
    }

    /** The agent is a sidecar, so it outlives the application. */
    private void endAgent() {
        // The kubelet sends SIGTERM only after the hook has returned.
        pod.agent().ifPresent(agent -> agent.terminate(Math.max(0, hookEndsAt - world.now()) + 0.1));
        kubelet.after(World.nanos(0.7), this::killUnlessAgentRuns);
    }

    private void killUnlessAgentRuns() {
        if (pod.agentRuns()) {
            kubelet.after(World.nanos(0.1), this::killUnlessAgentRuns);
        } else {
            pod.kill(true);
        }
    }

    @Override
    public boolean hasTerminated() {
        return !runs() && pod.agent().isEmpty();
    }
}
