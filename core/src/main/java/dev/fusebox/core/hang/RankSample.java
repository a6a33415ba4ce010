package dev.fusebox.core.hang;

import java.util.List;
import java.util.Map;

/**
 * The latest report of {@code fusebox-run} about the processes of one member.
 *
 * @param atNanos monotonic time of the report, from which its ages count back
 * @param worldSize the number of ranks in the whole job
 * @param joiningMillis for how long a process has been in the rendezvous; 0 if none is
 */
public record RankSample(long atNanos, int worldSize, long joiningMillis, List<Entry> entries) {
    /** No process has a probe. */
    public static final RankSample NONE = new RankSample(0, 0, 0, List.of());

    /** The most processes of one member. */
    public static final int MAX_PROCESSES = 32;
    /** The coordinator holds a record for each rank during a pause, which has to fit into an agent's heap. */
    public static final int MAX_WORLD_SIZE = 16_384;

    public RankSample {
        entries = List.copyOf(entries);
    }

    /**
     * One process, with the ages from which {@link RankProcess#stillMillis} is derived.
     *
     * @param stillMillisByGroup the time since each of its process groups moved
     * @param mainStillMillis for how long its main thread has stood at one instruction
     */
    public record Entry(RankProcess process, Map<String, Long> stillMillisByGroup, long mainStillMillis) {}
}
