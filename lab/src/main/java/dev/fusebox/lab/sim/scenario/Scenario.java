package dev.fusebox.lab.sim.scenario;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import java.util.List;
import java.util.Optional;

/**
 * One simulated group and its faults.
 *
 * @param name the display name, usually the file name
 * @param members the number of initial members, named m0, m1 and so on
 * @param nodes the number of nodes; members are assigned round robin
 * @param zones the number of zones; nodes are assigned round robin
 * @param durationNanos the length of the run, in virtual time
 * @param startWithinNanos the period over which the members' starts are spread
 * @param faults in the order of the file
 * @param job the members' application, for hang detection
 * @param ringSeedUntilNanos until when rosters have a ring seed. A revision then drops it, as a new leader may
 */
public record Scenario(
        String name,
        int members,
        int nodes,
        int zones,
        long durationNanos,
        long startWithinNanos,
        DetectionSettings detection,
        Fate fate,
        NetworkSettings network,
        List<Fault> faults,
        Optional<Job> job,
        long ringSeedUntilNanos) {
    /** The default start period, in which the members start almost simultaneously. */
    public static final long TOGETHER_NANOS = 20_000_000L;

    public Scenario {
        faults = List.copyOf(faults);
    }

    /** Creates a scenario in which each epoch has rings of its own. */
    public Scenario(
            String name,
            int members,
            int nodes,
            int zones,
            long durationNanos,
            long startWithinNanos,
            DetectionSettings detection,
            Fate fate,
            NetworkSettings network,
            List<Fault> faults,
            Optional<Job> job) {
        this(name, members, nodes, zones, durationNanos, startWithinNanos, detection, fate, network, faults, job, 0);
    }

    /** Returns the number of members, including those that join later. */
    public int everyone() {
        return members
                + faults.stream()
                        .mapToInt(f -> f.action() instanceof Fault.Join join
                                ? join.members().size()
                                : 0)
                        .sum();
    }
}
