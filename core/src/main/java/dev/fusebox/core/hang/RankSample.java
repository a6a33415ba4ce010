package dev.fusebox.core.hang;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The latest report of {@code fusebox-run} about the processes of one member.
 *
 * @param atNanos monotonic time of the report, from which its ages count back
 * @param worldSize the number of ranks in the whole job
 * @param joiningMillis for how long a process has been in the rendezvous; 0 if none is
 * @param lifelessMillis time since the last sign of life in any process; absent if signs of life are not watched
 * @param timeoutMillis the longest timeout of the processes' collectives; 0 if it is unknown
 */
public record RankSample(
        long atNanos,
        int worldSize,
        long joiningMillis,
        List<Entry> entries,
        OptionalLong lifelessMillis,
        long timeoutMillis) {
    /** No process has a probe. */
    public static final RankSample NONE = new RankSample(0, 0, 0, List.of());

    /** The most processes of one member. */
    public static final int MAX_PROCESSES = 32;
    /** The coordinator holds a record for each rank during a pause, which has to fit into an agent's heap. */
    public static final int MAX_WORLD_SIZE = 16_384;

    public RankSample {
        entries = List.copyOf(entries);
    }

    /** Creates a report that says nothing about signs of life. */
    public RankSample(long atNanos, int worldSize, long joiningMillis, List<Entry> entries) {
        this(atNanos, worldSize, joiningMillis, entries, OptionalLong.empty(), 0);
    }

    /** Returns this report with a further sign of life, that long ago. */
    public RankSample withLife(long agoMillis) {
        return agoMillis < lifelessMillis.orElse(0)
                ? new RankSample(atNanos, worldSize, joiningMillis, entries, OptionalLong.of(agoMillis), timeoutMillis)
                : this;
    }

    /**
     * One process, with the ages from which {@link RankProcess#stillMillis} is derived.
     *
     * @param stillMillisByGroup the time since each of its process groups moved
     * @param mainStillMillis for how long its main thread has stood at one instruction
     */
    public record Entry(RankProcess process, Map<String, Long> stillMillisByGroup, long mainStillMillis) {}
}
