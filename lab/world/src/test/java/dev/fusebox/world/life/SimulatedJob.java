package dev.fusebox.world.life;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.world.cluster.BareJob;
import dev.fusebox.world.cluster.FailurePolicy;
import dev.fusebox.world.cluster.Habits;
import dev.fusebox.world.cluster.IndexedWorkload;
import dev.fusebox.world.cluster.PaceHistory;
import dev.fusebox.world.cluster.PaceMeter;
import dev.fusebox.world.cluster.PaceReports;
import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.cluster.ProgramProbes;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** One training job through a life. When it needs a person, that person deletes it, and later submits it again. */
final class SimulatedJob {
    /** The time from a call until the job is submitted again. */
    static final int PERSON_SECONDS = 3_600;

    /** As deploy/samples/jobset.yaml. */
    private static final int GRACE_SECONDS = 10;

    private static final int LATEST_DEFECT_STEP = 600;

    final Program program;
    final int number;

    private final World world;
    private final Settings settings;
    private final Rival rival;
    private final Account account;
    private final Consumer<IndexedWorkload> onSubmit;
    private final PaceMeter meter;
    private int acceptances;
    private Optional<Submission> submission = Optional.empty();

    private record Submission(
            SimGroup group, IndexedWorkload workload, Optional<UnattendedJob> ours, Runnable stopProbes) {}

    SimulatedJob(
            World world,
            Settings settings,
            Rival rival,
            int number,
            Account account,
            Consumer<IndexedWorkload> onSubmit) {
        this.world = world;
        this.settings = settings;
        this.rival = rival;
        this.number = number;
        this.account = account;
        this.onSubmit = onSubmit;
        program = new Program(world, settings.pods());
        program.reportsSteps = settings.steps();
        program.skipsWholeLoads = true;
        program.startSeconds = settings.loadSeconds();
        SplittableRandom random = new SplittableRandom(31L * settings.seed() + number);
        program.defectStep = () -> (int) Habits.logUniform(random, 1, LATEST_DEFECT_STEP);
        program.saves = settings.saving().everySeconds() > 0;
        program.checkpointSteps = Math.max(1, settings.saving().everySeconds());
        program.savesOnSignal = settings.saving().withinSeconds() > 0;
        SplittableRandom draws = new SplittableRandom(31L * settings.seed() + number).split();
        Habits habits = settings.habits()
                ? Habits.draw(draws, settings.pods(), settings.seconds())
                : Habits.even(settings.pods());
        world.log(habits.toString());
        meter = new PaceMeter(world, program, habits, draws.nextLong());
    }

    static String namespace(int number) {
        return number == 0 ? "job" : "other";
    }

    void submit() {
        int saveWithin = settings.saving().withinSeconds();
        UnattendedJob.Shape shape = new UnattendedJob.Shape(
                SimOwner.JOB_SET, settings.pods(), 1, settings.pods(), GRACE_SECONDS + saveWithin, false, false);
        FailurePolicy policy = rival == Rival.CHECKED
                ? new FailurePolicy(false, 0, true, true, Integer.MAX_VALUE)
                : FailurePolicy.RECOMMENDED_JOB_SET;
        if (rival == Rival.FUSEBOX) {
            UnattendedJob ours = new UnattendedJob(world, namespace(number), shape, "unattended", policy, saveWithin);
            ours.job.statesRanksUnder = Optional.of("unattended");
            ours.run(program);
            ours.job.saveSeconds = OptionalDouble.of(Math.max(1, saveWithin / 2.0));
            settings.saving().statedSeconds().ifPresent(ours::stateUnsavedWork);
            PaceReports reports = new PaceReports(world, ours.job, meter, settings.seed());
            reports.countsSteps = settings.steps();
            reports.hidesLinks = !settings.sysfs();
            world.referee.judgeOnlyNotices();
            submission = Optional.of(new Submission(
                    ours.group, ours.workload, Optional.of(ours), ProgramProbes.watch(world, ours.job, program)));
        } else {
            BareJob bare = new BareJob(world, namespace(number), shape, policy, program, 1);
            submission = Optional.of(new Submission(bare.group, bare.workload, Optional.empty(), () -> {}));
        }
        IndexedWorkload workload = submission.orElseThrow().workload();
        workload.scheduler.draws = OptionalLong.of(settings.seed() + account.calls.size());
        workload.scheduler.ignoresSoftTaints = !settings.softTaints();
        if (settings.autoscalerSeconds() > 0) {
            workload.scheduler.autoscalerSeconds = OptionalDouble.of(settings.autoscalerSeconds());
        }
        onSubmit.accept(workload);
    }

    /** Deletes the job, and books the promises that were broken in it. */
    void delete() {
        submission.ifPresent(ended -> {
            ended.stopProbes().run();
            ended.ours().ifPresent(ours -> {
                account.violations.addAll(ours.job.referee.violations());
                if (ours.job.referee.metKnownLimit()) {
                    account.violations.add("commands have overlapped after the job went silent as a whole");
                }
            });
            world.retire(ended.group());
        });
        submission = Optional.empty();
    }

    Optional<IndexedWorkload> workload() {
        return submission.map(Submission::workload);
    }

    /** Returns what the group's status says of the job's pace. */
    JsonNode pace() {
        return submission.map(current -> current.group().status().path("pace")).orElse(MissingNode.getInstance());
    }

    boolean alerts() {
        return pace().hasNonNull("slowdown");
    }

    PaceHistory history() {
        return meter.history;
    }

    /** Does what {@code kubectl fusebox resume} does. */
    void acceptPace() {
        meter.history.accept();
        String patch = "{'metadata':{'annotations':{'%s':'%d'}}}".formatted(GroupSpec.RESUME, ++acceptances);
        submission.ifPresent(current -> world.api.merge(current.group().path, patch));
    }

    boolean hasFailed() {
        return workload().filter(IndexedWorkload::hasFailed).isPresent();
    }

    List<SimPod> pods() {
        return submission.map(current -> current.group().pods()).orElse(List.of());
    }

    Optional<SimPod> podOn(SimNode node) {
        return pods().stream().filter(pod -> pod.node == node).findFirst();
    }
}
