package dev.fusebox.world.cluster;

import dev.fusebox.core.hang.RankProcess;
import dev.fusebox.core.hang.RankSample;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;

/** Reports one rank for each command of a job to its agent, as the probes do. Only rank 0 blocks, and the others wait. */
public final class WatchedRanks {
    /** Where rank 0 blocks at its start, by its pod. */
    public Function<SimPod, Lock> lock = pod -> Lock.NONE;

    private final World world;
    private final UnattendedJob job;
    private final Map<Long, Start> starts = new HashMap<>();
    private final Map<Long, Double> hangs = new HashMap<>();

    /** The place of a lock file that rank 0 waits for. */
    public enum Lock {
        NONE,
        BEFORE_RENDEZVOUS,
        AFTER_SET_UP
    }

    private record Start(Lock lock, double at) {}

    /** Begins to report once a second. */
    public WatchedRanks(World world, UnattendedJob job) {
        this.world = world;
        this.job = job;
        report();
    }

    /** Lets rank 0 block for the rest of the epoch. */
    public void hang() {
        hangs.put(job.job.referee.latestEpoch(), world.now());
        job.workload.scheduled(0).ifPresent(pod -> job.referee.onCrash(pod, Crash.EXCEPTION));
    }

    private void report() {
        job.job.commands.stream().filter(SimCommand::isUndisturbed).forEach(command -> {
            Start start = starts.computeIfAbsent(
                    command.ranks.epoch(),
                    epoch -> new Start(job.workload.scheduled(0).map(lock).orElse(Lock.NONE), world.now()));
            if (start.lock() != Lock.NONE) {
                job.referee.onLifelessStart(command.pod);
            }
            command.pod.agent().ifPresent(agent -> agent.sample(nanos -> sample(command, start, nanos)));
        });
        world.after(1, this::report);
    }

    private RankSample sample(SimCommand command, Start start, long nanos) {
        double since = start.lock() == Lock.NONE ? hangs.getOrDefault(command.ranks.epoch(), world.now()) : start.at();
        long still = (long) (1_000 * (world.now() - since));
        if (start.lock() == Lock.BEFORE_RENDEZVOUS) {
            return new RankSample(nanos, 0, 0, List.of(), OptionalLong.of(still), 0);
        }
        return sample(command, still, command.rank() > 0, nanos);
    }

    /** Returns the sample of a rank that has stood still for that many milliseconds. */
    static RankSample sample(SimCommand command, long still, boolean waits, long nanos) {
        int size = command.ranks.members().size();
        RankProcess.State standing = waits ? RankProcess.State.WAITING : RankProcess.State.WORKING;
        RankProcess.State state = still < 1_000 ? RankProcess.State.MOVING : standing;
        RankProcess.Operation operation = state == RankProcess.State.WAITING
                ? new RankProcess.Operation("all_reduce", "0", size, 50, "")
                : RankProcess.Operation.NONE;
        RankProcess rank = new RankProcess(
                command.rank(),
                (int) command.ranks.epoch(),
                state,
                still,
                "train.py:88",
                operation,
                RankProcess.Operation.NONE);
        return new RankSample(
                nanos,
                size,
                0,
                List.of(new RankSample.Entry(rank, Map.of("0", still), still)),
                OptionalLong.of(still),
                0);
    }
}
