package dev.fusebox.world;

import dev.fusebox.world.cluster.JobSettings;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimJob;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One run of a job in which two faults hit the same pod. Consecutive seeds go through all ordered pairs, and draw the
 * times and the job's options.
 */
record PairSeed(int seed, List<Fault> faults, List<String> violations, SimJob job, String timeline) {
    static PairSeed run(int seed) {
        return run(seed, "'podAction':'None'");
    }

    static PairSeed run(int seed, String remediation) {
        List<Fault> kinds = Fault.ofOnePod();
        List<Fault> faults = List.of(kinds.get(seed % kinds.size()), kinds.get(seed / kinds.size() % kinds.size()));
        try (World world = new World(seed, 4)) {
            SimGroup group = world.addGroup("job", 3, remediation);
            SimJob job = job(world, group);
            List<String> violations = new ArrayList<>();
            if (JobSeed.awaitSteadyJob(world, job)) {
                SimPod victim = world.pick(group.pods());
                job.slowestPod = Optional.of(victim).filter(pod -> world.random.nextInt(4) > 0);
                inject(world, victim, faults, job.fenceSeconds());
            }
            if (!JobSeed.awaitSteadyJob(world, job)) {
                violations.add("the job does not go on: it waits for "
                        + group.status().path("waitingFor").asText());
            }
            JobSeed.letTimersPass(world, job);
            violations.addAll(job.referee.violations());
            violations.addAll(world.referee.violations());
            return new PairSeed(seed, faults, violations, job, world.timeline());
        }
    }

    /** Half of the jobs have the options of the label {@code fusebox.dev/run}, and the profile's timeouts. */
    private static SimJob job(World world, SimGroup group) {
        boolean labelled = world.random.nextBoolean();
        int grace = world.pick(List.of(2, 10, 60));
        JobSettings settings = new JobSettings(
                world.pick(List.of(2, 2, 3)),
                grace,
                labelled ? grace : world.pick(List.of(5, 30)),
                !labelled && world.random.nextBoolean(),
                world.random.nextBoolean(),
                false,
                world.pick(List.of(0, 0, grace + 10)),
                labelled || world.random.nextBoolean());
        SimJob job = new SimJob(world, group, settings);
        if (labelled) {
            job.usePatientSettings();
        }
        // Tests name single seeds for their order of events, which would change without this draw.
        world.random.nextInt();
        world.log((labelled ? "labelled, " : "") + settings);
        return job;
    }

    /** In half of the seeds both faults outlast the fence time. In the others they end at any time before that. */
    private static void inject(World world, SimPod victim, List<Fault> faults, double fenceSeconds) {
        boolean lasting = world.random.nextBoolean();
        double end = 0;
        for (Fault fault : faults) {
            // Most second faults come while the first is being detected.
            world.run(world.random.nextDouble(world.random.nextInt(6) == 0 ? 0.1 : Math.min(12, fenceSeconds)));
            double seconds =
                    lasting ? fenceSeconds + 20 : world.random.nextDouble(world.pick(List.of(3.0, fenceSeconds)));
            world.log(
                    "%s at %s for %d ms".formatted(fault.getClass().getSimpleName(), victim, (int) (1_000 * seconds)));
            fault.inject(world, victim, seconds);
            end = Math.max(end, world.now() + seconds);
        }
        world.run(end - world.now());
    }

    @Override
    public String toString() {
        return "seed " + seed + ", " + faults + ": " + violations;
    }
}
