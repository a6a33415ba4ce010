package dev.fusebox.lab.sim.network;

import dev.fusebox.lab.sim.scenario.Fault;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The active network faults, by fault index. Not thread-safe. */
public final class NetworkFaults {
    private final Map<Integer, Fault.Action> active = new TreeMap<>();
    private final double everywhere;
    private int version = 1;

    /**
     * Creates a network without active faults.
     *
     * @param everywhere the base loss probability of every link
     */
    public NetworkFaults(double everywhere) {
        this.everywhere = everywhere;
    }

    /** Activates a fault. Only drops, bad links, partitions, suspensions and delays have an effect here. */
    public void begin(int fault, Fault.Action action) {
        active.put(fault, action);
        version++;
    }

    /** Deactivates a fault. */
    public void end(int fault) {
        active.remove(fault);
        version++;
    }

    /** Returns a number that changes whenever a fault begins or ends. */
    public int version() {
        return version;
    }

    /** Returns the current loss probability of one direction. */
    public double loss(int from, int to) {
        double arrives = 1 - everywhere;
        for (Fault.Action action : active.values()) {
            arrives *= 1 - loss(action, from, to);
        }
        return 1 - arrives;
    }

    /** Returns the current extra delay of all messages from the member. */
    public long lateNanos(int from) {
        long late = 0;
        for (Fault.Action action : active.values()) {
            if (action instanceof Fault.Delay delay && delay.members().contains(from)) {
                late += delay.addNanos();
            }
        }
        return late;
    }

    private static double loss(Fault.Action action, int from, int to) {
        return switch (action) {
            case Fault.Drop drop -> drop.members().contains(drop.incoming() ? to : from) ? drop.probability() : 0;
            case Fault.Link link -> {
                boolean forward = link.forward() && from == link.first() && to == link.second();
                boolean back = link.back() && from == link.second() && to == link.first();
                yield forward || back ? link.probability() : 0;
            }
            case Fault.Suspend suspend ->
                suspend.members().contains(from) || suspend.members().contains(to) ? 1 : 0;
            case Fault.Partition partition -> side(partition.sets(), from) == side(partition.sets(), to) ? 0 : 1;
            default -> 0;
        };
    }

    /** Returns the index of the set that contains the member. Unlisted members are in the first set. */
    public static int side(List<List<Integer>> sets, int member) {
        for (int i = 1; i < sets.size(); i++) {
            if (sets.get(i).contains(member)) {
                return i;
            }
        }
        return 0;
    }
}
