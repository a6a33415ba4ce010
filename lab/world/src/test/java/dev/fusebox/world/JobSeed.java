package dev.fusebox.world;

import dev.fusebox.world.cluster.JobSettings;
import dev.fusebox.world.cluster.NoticeReferee;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimJob;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.Fault;
import java.util.ArrayList;
import java.util.List;

/**
 * One random run of a small job under {@code fusebox-run}, with two or three faults so close together that they meet
 * each other and the barrier. Every third seed begins with a fault of the control plane in addition.
 *
 * @param violations broken invariants, wrong actions, and a job that does not go on
 * @param epochs the latest epoch in which a command started
 */
record JobSeed(int seed, List<String> faults, List<String> violations, long epochs, double seconds, String timeline) {
    /** Is below the time after which the barrier gives up on a pod, so that this limit hides no deadlock. */
    private static final int RECOVERY_SECONDS = 240;

    /** A job that is back must stay so for this long. */
    private static final int STEADY_SECONDS = 2;

    static JobSeed run(int seed) {
        try (World world = new World(seed, 6)) {
            String remediation = world.pick(List.of("'podAction':'None'", "'podAction':'Evict'"));
            SimGroup group = world.addGroup("job", world.random.nextInt(3, 5), remediation);
            SimJob job = new SimJob(world, group, settings(world, group.replicas));
            List<String> faults = new ArrayList<>();
            List<String> violations = new ArrayList<>();
            // In one seed of ten, the faults meet the first epoch.
            boolean early = world.random.nextInt(10) == 0;
            if (world.runUntil(early ? () -> !group.pods().isEmpty() : job::goesOn, RECOVERY_SECONDS)) {
                double end = seed % 3 == 2 ? injectControlPlaneFault(world, group, faults) : 0;
                injectFaults(world, group, faults);
                world.run(Math.max(0, end - world.now()));
            }
            if (!awaitSteadyJob(world, job)) {
                violations.add("the job does not go on: it waits for "
                        + group.status().path("waitingFor").asText());
            }
            letTimersPass(world, job);
            violations.addAll(job.referee.violations());
            violations.addAll(world.referee.violations());
            return new JobSeed(seed, faults, violations, job.referee.latestEpoch(), world.now(), world.timeline());
        }
    }

    private static JobSettings settings(World world, int size) {
        JobSettings settings = new JobSettings(
                world.pick(List.of(size, size - 1, 2)),
                world.pick(List.of(1, 5, 5, 12)),
                world.pick(List.of(5, 30)),
                world.random.nextBoolean(),
                world.random.nextBoolean(),
                world.random.nextInt(4) == 0);
        world.log(size + " pods, " + settings);
        return settings;
    }

    /** Injects the fault, and returns when it ends. */
    private static double injectControlPlaneFault(World world, SimGroup group, List<String> names) {
        Fault fault = world.pick(Fault.ofControlPlane());
        double seconds = world.random.nextDouble(5, 60);
        names.add(fault.getClass().getSimpleName());
        world.log("%s for %d ms".formatted(names.getLast(), (int) (1_000 * seconds)));
        fault.inject(world, group.pod(0), seconds);
        return world.now() + seconds;
    }

    /** Injects the faults, and runs until the last has ended. Half of them hit the pod that the one before hit. */
    private static void injectFaults(World world, SimGroup group, List<String> names) {
        double end = 0;
        SimPod victim = group.pod(0);
        for (int left = world.random.nextInt(2, 4); left > 0; left--) {
            world.run(world.random.nextDouble(world.pick(List.of(0.05, 1.0, 6.0, 15.0))));
            if ((names.isEmpty() || world.random.nextBoolean()) && !group.pods().isEmpty()) {
                victim = world.pick(group.pods());
            }
            Fault fault = world.pick(world.random.nextInt(3) == 0 ? Fault.all() : Fault.ofJobs());
            double seconds = world.random.nextDouble(0.2, world.pick(List.of(3, 12, 30, 60)));
            names.add(fault.getClass().getSimpleName());
            world.log("%s at %s for %d ms".formatted(names.getLast(), victim, (int) (1_000 * seconds)));
            fault.inject(world, victim, seconds);
            end = Math.max(end, world.now() + seconds);
        }
        world.run(end - world.now());
    }

    /** All faults have healed, so only a fence or a notification can still be due. */
    static void letTimersPass(World world, SimJob job) {
        world.operators.busy = true;
        world.run(Math.max(NoticeReferee.SILENT_SECONDS, job.fenceSeconds()) + STEADY_SECONDS);
    }

    static boolean awaitSteadyJob(World world, SimJob job) {
        double deadline = world.now() + RECOVERY_SECONDS;
        while (world.runUntil(job::goesOn, deadline - world.now())) {
            if (!world.runUntil(() -> !job.goesOn(), STEADY_SECONDS)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return "seed " + seed + ", " + String.join(" + ", faults) + ": " + violations;
    }
}
