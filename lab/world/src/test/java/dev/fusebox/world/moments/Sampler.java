package dev.fusebox.world.moments;

import dev.fusebox.world.cluster.World;
import dev.fusebox.world.moments.Moment.Truth;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Runs a world whose faults are scheduled, and takes moments at random times.
 *
 * @param path gives the present path of the FailureGroup
 * @param truth says what holds in this second
 */
public record Sampler(World world, Supplier<String> path, Supplier<Truth> truth) {
    /** Most changes come soon after a fault, so one moment is drawn below each of these limits. */
    private static final List<Integer> LIMITS_SECONDS = List.of(20, 60, 150, 300, 480);

    /** A truth counts once it has held this long under a leader. Kubernetes needs 50 s to see a lost node. */
    private static final int SETTLED_SECONDS = 75;

    public List<Moment> run(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Moment> moments = new ArrayList<>();
        Truth last = Truth.OPEN;
        int heldSeconds = 0;
        int second = 0;
        for (int limit : LIMITS_SECONDS) {
            for (int end = random.nextInt(second + 1, limit + 1); second < end; second++) {
                world.run(1);
                Truth now = world.operators.leader().isPresent() ? truth.get() : Truth.OPEN;
                heldSeconds = now == last ? heldSeconds + 1 : 0;
                last = now;
            }
            Truth settled = heldSeconds >= SETTLED_SECONDS ? last : Truth.OPEN;
            moments.add(Moment.of("seed-" + seed + "-second-" + second, settled, world, path.get()));
        }
        return moments;
    }
}
