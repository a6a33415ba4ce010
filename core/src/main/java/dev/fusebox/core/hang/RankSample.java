package dev.fusebox.core.hang;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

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
        long timeoutMillis,
        Command command) {
    /** No process has a probe. */
    public static final RankSample NONE = new RankSample(0, 0, 0, List.of());

    /** The most processes of one member. */
    public static final int MAX_PROCESSES = 32;
    /** The coordinator holds a record for each rank during a pause, which has to fit into an agent's heap. */
    public static final int MAX_WORLD_SIZE = 16_384;

    public RankSample {
        entries = List.copyOf(entries);
    }

    /** Creates a report of a training job whose probes read all operations. */
    public RankSample(
            long atNanos,
            int worldSize,
            long joiningMillis,
            List<Entry> entries,
            OptionalLong lifelessMillis,
            long timeoutMillis) {
        this(
                atNanos,
                worldSize,
                joiningMillis,
                entries,
                lifelessMillis,
                timeoutMillis,
                new Command(entries.isEmpty() ? Sight.UNKNOWN : Sight.OPERATIONS, false, LifeSign.UNKNOWN, Set.of()));
    }

    /** Creates a report that says nothing about signs of life. */
    public RankSample(long atNanos, int worldSize, long joiningMillis, List<Entry> entries) {
        this(atNanos, worldSize, joiningMillis, entries, OptionalLong.empty(), 0);
    }

    /** Returns this report with a mark of silent work, which ended that long ago. */
    public RankSample withMark(long agoMillis) {
        return agoMillis < lifelessMillis.orElse(0)
                ? new RankSample(
                        atNanos,
                        worldSize,
                        joiningMillis,
                        entries,
                        OptionalLong.of(agoMillis),
                        timeoutMillis,
                        new Command(command.sight, command.serves, LifeSign.MARK, command.storePorts))
                : this;
    }

    /**
     * One process, with the ages from which {@link RankProcess#stillMillis} is derived.
     *
     * @param stillMillisByGroup the time since each of its process groups moved
     * @param mainStillMillis for how long its main thread has stood at one instruction
     * @param work absent until its first collective
     */
    public record Entry(
            RankProcess process, Map<String, Long> stillMillisByGroup, long mainStillMillis, Optional<Work> work) {
        /** Creates an entry without counters. */
        public Entry(RankProcess process, Map<String, Long> stillMillisByGroup, long mainStillMillis) {
            this(process, stillMillisByGroup, mainStillMillis, Optional.empty());
        }
    }

    /**
     * What a process has done since it joined its job.
     *
     * @param stillMillis the time since the number of collectives has risen
     * @param samples the probe's samples that could tell whether the process is in a collective
     * @param outside those of them in which it was not
     * @param inBackward the samples that found it in a backward pass
     */
    public record Work(long collectives, long stillMillis, long samples, long outside, long inBackward) {}

    /**
     * What holds for all processes of the command.
     *
     * @param serves whether it is a server that a label has wrapped
     * @param sign the latest sign of life
     * @param storePorts the ports of PyTorch's key-value stores, which ranks and launchers poll in a hang too
     */
    public record Command(Sight sight, boolean serves, LifeSign sign, Set<Integer> storePorts) {}
}
