package dev.fusebox.world.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.BareJob;
import dev.fusebox.world.cluster.Excuses;
import dev.fusebox.world.cluster.IndexedWorkload;
import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.cluster.Scheduler;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.WatchedRanks;
import dev.fusebox.world.cluster.World;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** One side of a twin seed: the plot with one of Fusebox's profiles, or without Fusebox. Times count from the first fault. */
final class Side implements AutoCloseable {
    /** A job completes when it has worked for this long after its last fault, which outlasts every detection timeout. */
    private static final int WORK_SECONDS = 70;

    /** Outlasts Kubernetes' eviction from a silent node, and NCCL's timeout. The pods' grace is added. */
    private static final int TIMERS_SECONDS = 660;

    final World world;
    final Program program;
    final IndexedWorkload workload;
    final Optional<UnattendedJob> job;
    final Optional<Excuses> excuses;
    private final Plot plot;
    private double begunAt;
    private int pending;
    private int calmAt;

    /** How a side stands. */
    enum Fate {
        COMPLETED,
        FAILED,
        OPEN
    }

    Side(Plot plot, Optional<String> profile) {
        this.plot = plot;
        world = new World(plot.seed(), plot.pods() + plot.cluster().spareNodes(), UnattendedJob.GRANTS);
        world.operators.busy = true;
        program = new Program(world, plot.pods());
        program.reportsSteps = plot.code().reportsSteps();
        program.failsWithPeers = plot.code().failsWithPeers();
        job = profile.map(name -> {
            world.run(Limits.WARM_UP_SECONDS - 10);
            return new UnattendedJob(world, plot.shape(), name, plot.manifest().policy);
        });
        workload = job.map(ours -> ours.workload).orElseGet(() -> new BareJob(
                        world,
                        plot.shape(),
                        plot.manifest().policy,
                        program,
                        plot.code().saveSeconds())
                .workload);
        excuses = job.map(ours -> new Excuses(world, ours, program));
    }

    /** Lets the job start and work, and schedules the faults. */
    void begin() {
        job.ifPresent(this::wrap);
        setUpCluster();
        assertThat(world.runUntil(() -> program.steadySeconds() > 2 * Program.CRASH_STEP, 120))
                .as("the job starts")
                .isTrue();
        program.startSeconds = plot.code().startSeconds();
        begunAt = world.now();
        plot.events().forEach(this::schedule);
    }

    /** Injects the fault after its delay, or as soon after that as it has a target. */
    void schedule(Plot.Event event) {
        pending++;
        world.after(event.at(), () -> inject(event));
    }

    private void inject(Plot.Event event) {
        if (event.fault().hasTarget(this, event.index())) {
            pending--;
            calmAt = Math.max(calmAt, now() + (event.fault().passes() ? event.seconds() : 0));
            event.fault().inject(this, event.index(), event.seconds());
        } else {
            world.after(1, () -> inject(event));
        }
    }

    private void wrap(UnattendedJob ours) {
        ours.run(program);
        ours.job.saveSeconds = OptionalDouble.of(plot.code().saveSeconds());
        // The reports of the ranks cost time, and change nothing in a job that never pauses.
        if (plot.events().stream()
                .anyMatch(event -> event.fault() == TwinFault.HANG || event.fault() == TwinFault.SILENT_PAUSE)) {
            WatchedRanks ranks = new WatchedRanks(world, ours);
            program.onPause = paused -> {
                if (paused) {
                    ranks.hang();
                } else {
                    ranks.resume();
                }
            };
        }
    }

    private void setUpCluster() {
        Plot.Cluster cluster = plot.cluster();
        Scheduler scheduler = workload.scheduler;
        world.groups.getFirst().setEvictionsRefused(cluster.budget());
        if (cluster.autoscalerSeconds() > 0) {
            scheduler.autoscalerSeconds = OptionalDouble.of(cluster.autoscalerSeconds());
        }
        switch (cluster.placement()) {
            case FIRST_FIT -> {}
            case DRAWN -> scheduler.draws = OptionalLong.of(plot.seed());
            case PINNED -> scheduler.pinned = true;
            case ONE_POOL -> scheduler.poolSize = plot.pods();
        }
    }

    void allowRestart(Excuses.Kind kind, int faultSeconds) {
        excuses.ifPresent(ours -> ours.allowRestart(kind, faultSeconds));
    }

    /** Runs until the job has ended, or the condition holds while it does not work. */
    Fate runUntil(BooleanSupplier over) {
        while (fate() == Fate.OPEN
                && (program.steadySeconds() > 0
                        || now() < plot.calmAt()
                        || !(world.isOutOfHosts() || over.getAsBoolean()))) {
            world.run(1);
        }
        return fate();
    }

    private Fate fate() {
        if (workload.hasFailed()) {
            return Fate.FAILED;
        }
        int calmSeconds = program.hasLooseEnds() ? TIMERS_SECONDS + plot.code().graceSeconds() : WORK_SECONDS;
        return program.steadySeconds() >= WORK_SECONDS && pending == 0 && now() >= calmAt + calmSeconds
                ? Fate.COMPLETED
                : Fate.OPEN;
    }

    int now() {
        return (int) (world.now() - begunAt);
    }

    /** Returns since when the job has worked without a break; 0 if no fault has stopped it. */
    int worksSince() {
        return Math.max(0, now() - program.steadySeconds());
    }

    @Override
    public void close() {
        world.close();
    }
}
