package dev.fusebox.lab.qos.group;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.lab.qos.conditions.ExperimentConditions;
import dev.fusebox.lab.qos.conditions.TimeSpan;
import dev.fusebox.lab.sim.engine.RandomPurpose;
import dev.fusebox.lab.sim.engine.RandomStream;
import dev.fusebox.lab.sim.scenario.Fault;
import dev.fusebox.lab.sim.scenario.NetworkSettings;
import dev.fusebox.lab.sim.scenario.NetworkSettings.Links;
import dev.fusebox.lab.sim.scenario.Scenario;
import dev.fusebox.lab.sim.watch.GroundTruth;
import dev.fusebox.lab.sim.watch.TimeBounds;
import dev.fusebox.lab.sim.world.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One simulated run of {@value #MEMBERS} members, each on its own node. The conditions determine process stalls and
 * links, and at most one member fails. Equal parameters give the same run.
 *
 * @param fate None: verdicts burn nothing; otherwise the fuse burns and the operator forms the next epoch
 * @param durationNanos the maximum length of the run
 * @param cause the real failure, if any
 * @param seed the random seed
 */
record GroupRun(
        ExperimentConditions conditions,
        DetectionSettings detection,
        Fate fate,
        long durationNanos,
        Optional<InjectedFailure> cause,
        long seed) {
    static final int MEMBERS = 8;

    /** Time for the group to form and for detectors to learn. Nothing is counted during it. */
    static final long WARM_UP_NANOS = 15_000_000_000L;

    private static final NetworkSettings PERFECT_NETWORK = new NetworkSettings(0, 0, 0, 0, 0, Links.DATAGRAM);

    /** Returns a run without a crash. Under {@link ExperimentConditions#OUTAGE}, member 0 is stalled during the outage. */
    static GroupRun calm(
            ExperimentConditions conditions, DetectionSettings detection, Fate fate, long durationNanos, long seed) {
        Optional<InjectedFailure> outage =
                conditions.down(durationNanos).stream().findFirst().map(down -> new InjectedFailure(0, down));
        return new GroupRun(conditions, detection, fate, durationNanos, outage, seed);
    }

    /** Runs the simulation until it ends or the meter has seen enough. */
    void run(LevelMeter meter) {
        new Simulation(
                        scenario(),
                        seed,
                        new GroundTruth(MEMBERS),
                        new TimeBounds(detection),
                        List.of(meter),
                        (from, to) -> conditions.link(stream(RandomStream.pair(from, to))))
                .run(meter::sawEnough);
    }

    private Scenario scenario() {
        List<Fault> faults = new ArrayList<>();
        cause.ifPresent(c -> faults.add(fails(c)));
        for (int member = 0; member < MEMBERS; member++) {
            for (TimeSpan span : conditions.stalls(durationNanos, stream(member))) {
                faults.add(pause(faults.size(), member, span));
            }
        }
        return new Scenario(
                conditions.key(),
                MEMBERS,
                MEMBERS,
                1,
                durationNanos,
                Scenario.TOGETHER_NANOS,
                detection,
                fate,
                PERFECT_NETWORK,
                faults,
                Optional.empty());
    }

    private Fault fails(InjectedFailure c) {
        return c.isCrash()
                ? new Fault(0, "crash", c.down().startNanos(), Long.MAX_VALUE, new Fault.Crash(List.of(c.member())))
                : pause(0, c.member(), c.down());
    }

    private static Fault pause(int index, int member, TimeSpan span) {
        return new Fault(index, "pause", span.startNanos(), span.endNanos(), new Fault.Pause(List.of(member)));
    }

    private RandomStream stream(long entity) {
        return new RandomStream(seed, entity, RandomPurpose.SCENARIO);
    }
}
