package dev.fusebox.world.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.BareJob;
import dev.fusebox.world.cluster.Excuses;
import dev.fusebox.world.cluster.Habits;
import dev.fusebox.world.cluster.IdleTime;
import dev.fusebox.world.cluster.IndexedWorkload;
import dev.fusebox.world.cluster.NodeDefect;
import dev.fusebox.world.cluster.PaceMeter;
import dev.fusebox.world.cluster.PaceReports;
import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.cluster.ProgramProbes;
import dev.fusebox.world.cluster.Scheduler;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.Slowness;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** One side of a twin seed: the plot with one of Fusebox's profiles, or without Fusebox. Times count from the first fault. */
final class Side implements AutoCloseable {
    /** A job completes when it has worked for this long after its last fault, which outlasts every detection timeout. */
    private static final int WORK_SECONDS = 70;

    /** Outlasts Kubernetes' eviction from a silent node, and NCCL's timeout. The pods' grace is added. */
    private static final int TIMERS_SECONDS = 660;

    /** A defect strikes by this step of a run, so before the job could count as complete. */
    static final int LATEST_DEFECT_STEP = 60;

    /** A job with a slow node works for an hour before it, to have a usual pace, and for three hours with it. */
    private static final int USUAL_SECONDS = 3_600;

    private static final int SLOW_SECONDS = 3 * 3_600;

    private static final int CHECKER_SECONDS = 30;
    private static final int MAX_PODS = 1_000;
    private static final int LONGEST_SKIP_SECONDS = 180;

    final World world;
    final Program program;
    final IndexedWorkload workload;
    final Optional<UnattendedJob> job;
    final Optional<Excuses> excuses;
    private final Plot plot;
    private final IdleTime idle;
    private double begunAt;
    private double stepsAtBeginning;
    private int pending;
    private int calmAt;

    /** A job that has just worked on a slow node may be moving, and is not given up before this time. */
    private int movesUntil;

    /** How a side stands. */
    enum Fate {
        COMPLETED,
        FAILED,
        OPEN
    }

    Side(Plot plot, Optional<String> profile, boolean skipsIdleTime) {
        this.plot = plot;
        world = new World(
                plot.seed(),
                plot.pods() + plot.cluster().spareNodes() + plot.cluster().unfitNodes(),
                UnattendedJob.GRANTS,
                MAX_PODS);
        world.operators.busy = true;
        program = new Program(world, plot.pods());
        program.reportsSteps = plot.code().reportsSteps();
        program.failsWithPeers = plot.code().failsWithPeers();
        job = profile.map(name -> {
            world.run(Limits.WARM_UP_SECONDS - 10);
            UnattendedJob ours = new UnattendedJob(world, plot.shape(), name, plot.manifest().policy);
            // The same manifest runs without Fusebox, so it states its ranks.
            ours.job.statesRanksUnder = Optional.of(name);
            return ours;
        });
        workload = job.map(ours -> ours.workload)
                .orElseGet(() -> new BareJob(
                                world,
                                plot.shape(),
                                plot.manifest().policy,
                                program,
                                plot.code().saveSeconds())
                        .workload);
        idle = new IdleTime(world, () -> skipsIdleTime && program.rests());
        idle.takesLongSteps = () -> plot.hasSlowNode() && program.isSteady();
        excuses = job.map(ours -> new Excuses(world, ours, program));
    }

    /** Lets the job start and work, and schedules the faults. */
    void begin() {
        job.ifPresent(this::wrap);
        setUpCluster();
        assertThat(world.runUntil(() -> program.steadySeconds() > 2 * Program.CRASH_STEP, 120))
                .as("the job starts")
                .isTrue();
        if (plot.hasSlowNode()) {
            idle.runUntil(() -> false, USUAL_SECONDS, program::skip);
        }
        program.startSeconds = plot.code().startSeconds();
        SplittableRandom steps = new SplittableRandom(plot.seed());
        program.defectStep = () -> steps.nextInt(1, LATEST_DEFECT_STEP + 1);
        begunAt = world.now();
        stepsAtBeginning = program.progress();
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
        if (plot.events().stream().anyMatch(event -> event.fault().needsProbes())) {
            ProgramProbes.watch(world, ours.job, program);
        }
        if (plot.hasSlowNode()) {
            PaceMeter meter = new PaceMeter(world, program, Habits.even(plot.pods()), plot.seed());
            PaceReports reports = new PaceReports(world, ours.job, meter, plot.seed());
            reports.countsSteps = plot.code().reportsSteps();
            if (ours.job.statesRanksUnder.orElseThrow().equals("unattended")) {
                ours.stateUnsavedWork(program.checkpointSteps);
            }
        }
    }

    /** Makes the node slow for good, by a cause and a size that both sides share. */
    void slowDown(SimNode node) {
        Slowness slowness = Slowness.draw(new SplittableRandom(plot.seed()).split());
        world.log(node + " has " + slowness);
        node.slowDown(slowness);
        calmAt = Math.max(calmAt, now() + SLOW_SECONDS);
        closeIfChecked(node);
    }

    /** Gives the node a defect for good. */
    void breakDown(SimNode node, NodeDefect defect) {
        node.defects.add(defect);
        closeIfChecked(node);
    }

    private void closeIfChecked(SimNode node) {
        if (plot.cluster().checker()) {
            world.after(CHECKER_SECONDS, () -> node.setUnschedulable(true));
        }
    }

    private void setUpCluster() {
        Plot.Cluster cluster = plot.cluster();
        Scheduler scheduler = workload.scheduler;
        scheduler.taken.addAll(world.nodes.subList(plot.pods() + cluster.spareNodes(), world.nodes.size()));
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

    /** Runs until the job has ended, or the condition holds while it does not work. */
    Fate runUntil(BooleanSupplier over) {
        while (fate() == Fate.OPEN
                && (program.steadySeconds() > 0
                        || now() < Math.max(plot.calmAt(), movesUntil)
                        || !(world.isOutOfHosts() || over.getAsBoolean()))) {
            program.skip(idle.skip(secondsWithoutVerdict()));
            if (program.isSteady() && program.slowdown() > 0) {
                movesUntil = now() + LONGEST_SKIP_SECONDS + plot.code().graceSeconds() + program.startSeconds;
            }
            world.run(1);
        }
        return fate();
    }

    /** Returns when the latest command has started, or the faults began if it has run since before them. */
    double lastStart() {
        return Math.max(program.startedAt(), begunAt);
    }

    /** Returns how much time may be skipped before the side is judged again. */
    private int secondsWithoutVerdict() {
        return program.isSteady()
                ? Math.max(WORK_SECONDS - program.steadySeconds(), calmAt + WORK_SECONDS - now())
                : LONGEST_SKIP_SECONDS;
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

    /** Returns the time that has not gone into steps that last. That includes what a slow node adds to each step. */
    int lostSeconds() {
        return (int) Math.round(now() - (program.progress() - stepsAtBeginning));
    }

    @Override
    public void close() {
        world.close();
    }
}
