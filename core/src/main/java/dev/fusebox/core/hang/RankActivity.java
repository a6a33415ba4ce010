package dev.fusebox.core.hang;

import java.util.List;

/**
 * The part of a member's report that comes from the probes in its processes.
 *
 * @param worldSize the number of ranks in the whole job
 * @param count the number of ranks in this member
 * @param movingSamples in how many samples these ranks have moved, up to {@value #TRAINED_SAMPLES}
 * @param joiningMillis for how long a process has been in the rendezvous; 0 if none is
 * @param sideGroups process groups that go on moving in a process that waits in another one
 * @param processes empty while the ranks move, which keeps the reports of a healthy job small
 * @param serves whether the ranks belong to a server, which may be idle
 */
public record RankActivity(
        int worldSize,
        int count,
        int movingSamples,
        long joiningMillis,
        List<String> sideGroups,
        List<RankProcess> processes,
        Sight sight,
        boolean serves) {
    /** No process has a probe. */
    public static final RankActivity NONE = new RankActivity(0, 0, 0, 0, List.of(), List.of(), Sight.UNKNOWN, false);

    public static final int MAX_SIDE_GROUPS = 4;

    /** Pauses are reported without delay after this many samples with movement. */
    static final int STEADY_SAMPLES = 3;
    /** Pauses can burn the fuse after this many. */
    static final int TRAINED_SAMPLES = 8;

    public RankActivity {
        sideGroups = List.copyOf(sideGroups);
        processes = List.copyOf(processes);
    }

    /** Returns whether some process has a probe. */
    public boolean isPresent() {
        return count > 0 || joiningMillis > 0;
    }
}
