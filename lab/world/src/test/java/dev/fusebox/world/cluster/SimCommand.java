package dev.fusebox.world.cluster;

import java.util.OptionalLong;

/**
 * One run of a job's command. On SIGTERM it saves for a drawn time, which may exceed every grace, or ignores the
 * signal. After SIGKILL it runs no instruction, but the kernel may need long to end it.
 */
final class SimCommand implements Program.Rank {
    private static final double SAVE_STEP_SECONDS = 0.5;

    final SimPod pod;
    final Ranks ranks;
    final double startedAt;

    /** What the supervisor sees of a failure. Only the commands of a labelled job have different symptoms. */
    Crash crash = Crash.EXIT;

    OptionalLong step = OptionalLong.empty();
    double saveBeganAt = Double.POSITIVE_INFINITY;
    double savedAt = Double.NEGATIVE_INFINITY;

    private final World world;
    private final SimJob job;
    private final SimProcess process;
    private final SupervisorTrace trace;
    private final Parent parent;
    private boolean terminated;
    private boolean stopped;
    private boolean killed;
    private boolean exited;
    private boolean ended;
    private boolean finished;

    /** Receives the exit of the first process, or the end of all, and then calls {@link SimCommand#exit}. */
    interface Parent {
        void onProcessEnd(int code, boolean all);
    }

    /** Starts the command. */
    SimCommand(SimSupervisor supervisor, Ranks ranks, SupervisorTrace trace, Parent parent) {
        this.world = supervisor.world;
        this.pod = supervisor.pod;
        this.job = supervisor.job;
        this.process = supervisor.process;
        this.ranks = ranks;
        this.startedAt = world.now();
        this.trace = trace;
        this.parent = parent;
        world.log(this + " starts with " + ranks.members());
        job.started(this);
    }

    int rank() {
        return ranks.members().indexOf(pod.name);
    }

    boolean isFrozen() {
        return !process.runs();
    }

    @Override
    public SimPod pod() {
        return pod;
    }

    @Override
    public void fail(Crash how, OptionalLong at) {
        step = at;
        crashAfter(0, how);
    }

    @Override
    public boolean isUndisturbed() {
        return !terminated && !exited && process.runs();
    }

    @Override
    public boolean hasExited() {
        return exited;
    }

    @Override
    public boolean hasSavedWith(Program.Rank peer) {
        return peer instanceof SimCommand other && other.saveBeganAt < savedAt;
    }

    /** Returns whether the first process has done its work, and exited with 0. */
    boolean hasFinished() {
        return finished;
    }

    /** Returns whether no process is left. */
    boolean hasEnded() {
        return ended;
    }

    /** Lets the first process exit, unless it saves by then. It may leave workers behind. */
    void exitAfter(double seconds, int code) {
        exitAfter(seconds, code, Crash.EXIT);
    }

    void crashAfter(double seconds, Crash how) {
        exitAfter(seconds, how.exitCode, job.labelled ? how : Crash.EXIT);
    }

    private void exitAfter(double seconds, int code, Crash how) {
        process.after(World.nanos(seconds), () -> {
            // A command that cannot be killed can still crash, and then leaves a process behind.
            boolean stuck = job.unkillable.contains(pod);
            if (!terminated && !killed && !exited && (!stuck || (code != 0 && how.mayComeFromNode()))) {
                crash = how;
                finished = code == 0;
                world.referee.replacements.filter(_ -> !finished).ifPresent(referee -> referee.onCrash(pod, how));
                world.log(this + (code == 0 ? " is done" : " fails: " + how));
                parent.onProcessEnd(code, !stuck && job.random.nextBoolean());
            }
        });
    }

    void exit(boolean all) {
        exited = true;
        if (all) {
            end();
        }
    }

    /** Sends SIGTERM. Only the first one has an effect. */
    void terminate() {
        if (terminated || killed || ended) {
            return;
        }
        terminated = true;
        trace.add("SIGTERM");
        job.referee.onSigterm(this);
        int grace = job.settings.longestGraceSeconds();
        int kind = job.slowestPod.map(slowest -> slowest == pod ? 5 : 0).orElseGet(() -> job.random.nextInt(6));
        double seconds = switch (kind) {
            case 0 -> 0.01;
            case 1, 2, 3 -> job.random.nextDouble(grace);
            case 4 -> grace + job.random.nextDouble(job.settings.terminationGraceSeconds());
            default -> Double.POSITIVE_INFINITY;
        };
        seconds = job.unkillable.contains(pod) ? Double.POSITIVE_INFINITY : job.saveSeconds.orElse(seconds);
        world.log(this + " gets SIGTERM, and " + (Double.isFinite(seconds) ? "saves" : "ignores it"));
        saveBeganAt = world.now();
        save(seconds);
    }

    /** Saves in steps, so that a freeze interrupts the save. */
    private void save(double secondsLeft) {
        if (killed || ended) {
            return;
        }
        if (secondsLeft > 0) {
            double step = Math.min(secondsLeft, SAVE_STEP_SECONDS);
            process.after(World.nanos(step), () -> save(secondsLeft - step));
        } else {
            savedAt = world.now();
            parent.onProcessEnd(143, true);
        }
    }

    /** Sends SIGSTOP or SIGCONT, if that is a change. The referee still counts a stopped command as running. */
    void setStopped(boolean stops) {
        if (stops != stopped && !killed && !ended) {
            stopped = stops;
            trace.add(stops ? "SIGSTOP" : "SIGCONT");
        }
    }

    /** Sends SIGKILL. */
    void kill() {
        world.log(this + " gets SIGKILL");
        killed = true;
        trace.add("SIGKILL");
        job.stopped(this);
        if (job.unkillable.contains(pod)) {
            pod.outlivesKill = true;
            return;
        }
        process.after(
                World.nanos(job.random.nextInt(8) == 0 ? world.random.nextDouble(20) : 0.01),
                () -> parent.onProcessEnd(137, true));
    }

    /** Ends all processes at once, as the end of their container does. */
    void end() {
        if (!ended) {
            world.log(this + " has ended");
            exited = true;
            ended = true;
            job.stopped(this);
        }
    }

    @Override
    public String toString() {
        return "the command of " + pod + " in epoch " + ranks.epoch();
    }
}
