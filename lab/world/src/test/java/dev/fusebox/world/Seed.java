package dev.fusebox.world;

import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.Fault;
import dev.fusebox.world.fault.LeaderCutOff;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One random run with two faults at once. Consecutive seeds go through all pairs of kinds; the seed also draws the
 * settings, the victims and the times. Every third seed adds a fault of the control plane.
 *
 * @param violations wrong actions, repairs that did not come, and what is left in the end
 */
record Seed(String faults, List<String> violations, int actions, double seconds, String timeline) {
    static final List<List<Fault>> PAIRS = pairs();
    private static final int RECOVERY_SECONDS = 240;
    private static final int FOR_EVER_SECONDS = 3_600;

    static Seed run(int seed) {
        try (World world = new World(seed, 8)) {
            SimGroup group = group(world);
            world.warmUp();
            List<SimPod> victims = group.pods().subList(0, 2);
            List<Fault> pair = PAIRS.get(seed % PAIRS.size());
            // Both begin within 45 s, which spans the patience and a Lease, and neither ends before the other begins.
            double[] starts = world.random.doubles(2, 0, 45).toArray();
            double[] ends = world.random
                    .doubles(2, 1, world.pick(List.of(30, 120, 120, 240, 900)))
                    .map(more -> more + Math.max(starts[0], starts[1]))
                    .toArray();
            if (Fault.failures().contains(pair.get(0)) && world.random.nextInt(4) > 0) {
                // The failure outlasts the other fault, so a repair becomes due.
                ends[0] = ends[1] + RECOVERY_SECONDS;
            }
            for (int i = 0; i < 2; i++) {
                Fault fault = pair.get(i);
                SimPod victim = victims.get(world.random.nextInt(2));

                double seconds = ends[i] - starts[i];
                world.after(starts[i], () -> {
                    world.log(name(fault) + " at " + victim + " for " + (int) seconds + " s");
                    fault.inject(world, victim, seconds);
                });
            }
            String names = name(pair.get(0)) + " + " + name(pair.get(1));
            // Each pass through the pairs gives the third fault to other pairs.
            if ((seed + seed / PAIRS.size()) % 3 == 2) {
                names += " + " + addControlPlaneFault(world, victims.getFirst(), Math.min(ends[0], ends[1]));
            }
            world.run(Math.max(ends[0], ends[1]) + 30);
            world.runUntil(() -> leftovers(world, group).isEmpty(), RECOVERY_SECONDS);
            return new Seed(
                    names,
                    Stream.concat(world.referee.violations().stream(), leftovers(world, group).stream())
                            .toList(),
                    world.referee.actions().size(),
                    world.now(),
                    world.timeline());
        }
    }

    /** Schedules a fault that begins before the others end, and returns its name. */
    private static String addControlPlaneFault(World world, SimPod victim, double latestEnd) {
        Fault fault = world.pick(Fault.ofControlPlane());
        double start = world.random.nextDouble(Math.min(60, latestEnd));
        // A leader that stays cut off must not delay a repair, so that fault may outlast the run.
        double seconds = fault instanceof LeaderCutOff && world.random.nextBoolean()
                ? FOR_EVER_SECONDS
                : world.random.nextDouble(latestEnd - start) + 20;
        world.after(start, () -> {
            world.log(name(fault) + " for " + (int) seconds + " s");
            fault.inject(world, victim, seconds);
        });
        return name(fault);
    }

    private static SimGroup group(World world) {
        String settings = "'podAction':'%s','actOnPeersOnly':%s,%s"
                .formatted(
                        world.pick(List.of("Restart", "Evict", "Delete")),
                        world.random.nextBoolean(),
                        world.pick(List.of(
                                "'nodeAction':'None'", "'nodeAction':'Cordon'", "'nodeAction':'Taint'", World.FENCE)));
        SimGroup group = world.addGroup("job", world.random.nextInt(5, 7), settings);
        group.restartsInPlace = settings.contains("Restart") && world.random.nextBoolean();
        group.tolerationSeconds = world.pick(List.of(300, Integer.MAX_VALUE));
        world.log(settings + (group.restartsInPlace ? ", in place" : ""));
        return group;
    }

    private static List<String> leftovers(World world, SimGroup group) {
        List<String> found = new ArrayList<>();
        if (!group.isWhole()) {
            found.add("the group is not whole again");
        }
        world.nodes.stream()
                .filter(node -> node.isHeld() || node.isUnschedulable())
                .forEach(node -> found.add(node + " is not given back"));
        return found;
    }

    private static String name(Fault fault) {
        return fault.getClass().getSimpleName();
    }

    private static List<List<Fault>> pairs() {
        List<Fault> all = Fault.all();
        return IntStream.range(0, all.size())
                .boxed()
                .flatMap(i -> all.stream().skip(i + 1L).map(other -> List.of(all.get(i), other)))
                .toList();
    }
}
