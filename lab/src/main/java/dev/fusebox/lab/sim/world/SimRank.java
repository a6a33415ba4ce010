package dev.fusebox.lab.sim.world;

import dev.fusebox.core.hang.RankProcess;
import dev.fusebox.core.hang.RankProcess.Operation;
import dev.fusebox.core.hang.RankProcess.State;
import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.lab.sim.engine.RandomStream;
import dev.fusebox.lab.sim.scenario.Job;
import dev.fusebox.lab.sim.world.RankProgram.Call;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One process: a CPU that launches calls into the queue of its device, and the probe that watches it. */
final class SimRank {
    private static final long LOOK_MILLIS = 1_000;
    private static final long SILENT_MILLIS = 1_500;

    final Deque<Launch> queue = new ArrayDeque<>();

    private final int rank;
    private final List<Call> program;
    private final int depth;
    private final Map<String, Long> sequences = new HashMap<>();
    private final Map<String, Long> movedNanos = new HashMap<>();
    private long launches;
    private long launchedNanos;
    private Optional<Job.Pause> planned = Optional.empty();
    private long plannedLaunch;
    private Job.Cause cause = Job.Cause.CODE;
    private long resumeNanos;
    private boolean silent;
    private Operation usual = Operation.NONE;

    /** A call in the device's queue. It cannot end before {@code stuckUntilNanos}. */
    record Launch(Call call, long sequence, Operation usual, long stuckUntilNanos) {}

    SimRank(int rank, List<Call> program, int depth) {
        this.rank = rank;
        this.program = program;
        this.depth = depth;
    }

    /** Lets the pause begin at a random place within the next step. */
    void plan(Job.Pause pause, RandomStream random) {
        planned = Optional.of(pause);
        plannedLaunch = launches + random.upTo(program.size());
    }

    /** Launches calls until the queue is full or the CPU pauses. */
    void launch(long nowNanos) {
        while (queue.size() < depth && nowNanos >= resumeNanos) {
            Call call = program.get((int) (launches % program.size()));
            launchedNanos = nowNanos;
            if (planned.isPresent()
                    && launches >= plannedLaunch
                    && fits(planned.get().cause(), call)) {
                begin(planned.get(), call, nowNanos);
                planned = Optional.empty();
            } else {
                enqueue(call, 0, nowNanos);
            }
        }
    }

    /** Ends the first call in the queue. */
    void complete(long nowNanos) {
        moved(queue.remove().call(), nowNanos);
    }

    /** Returns what the probe reports. It sees which operations are open, but not which the device has reached. */
    RankSample.Entry probe(long sideGroupNanos, long nowNanos) {
        Map<String, Long> still = new HashMap<>();
        movedNanos.forEach((group, atNanos) -> still.put(group, Nanos.toMillis(nowNanos - atNanos)));
        long stillMillis = still.values().stream().min(Long::compare).orElse(0L);
        if (sideGroupNanos > 0) {
            still.put("side", Nanos.toMillis(nowNanos % sideGroupNanos));
        }
        RankProcess process =
                stillMillis < LOOK_MILLIS ? unseen(State.MOVING) : look(stillMillis, nowNanos < resumeNanos);
        return new RankSample.Entry(process, still, Nanos.toMillis(nowNanos - launchedNanos));
    }

    /** Returns the time since the CPU last launched a call, or worked in a pause. */
    long lifelessMillis(long nowNanos) {
        return nowNanos < resumeNanos && !silent ? 0 : Nanos.toMillis(nowNanos - launchedNanos);
    }

    private RankProcess look(long stillMillis, boolean paused) {
        if (paused && (cause == Job.Cause.STOPPED || cause == Job.Cause.INTERPRETER_LOCK)) {
            State silent = cause == Job.Cause.STOPPED ? State.STOPPED : State.SILENT;
            return unseen(stillMillis < SILENT_MILLIS ? State.MOVING : silent);
        }
        Optional<Launch> oldest =
                queue.stream().filter(launch -> !launch.call().isKernel()).findFirst();
        Operation operation = queue.stream()
                .filter(launch -> launch.call().collective())
                .findFirst()
                .or(() -> oldest)
                .map(launch -> operation(launch.call(), launch.sequence()))
                .orElse(
                        paused && cause == Job.Cause.OPEN_OPERATION
                                ? new Operation("recv", "", 0, 0, "")
                                : Operation.NONE);
        State open = paused ? State.ELSEWHERE : State.WAITING;
        return new RankProcess(
                rank,
                pid(),
                operation.equals(Operation.NONE) ? State.WORKING : open,
                0,
                paused ? "data.py:88" : "train.py:" + launches % program.size(),
                operation,
                oldest.map(Launch::usual).orElse(Operation.NONE));
    }

    private RankProcess unseen(State state) {
        return new RankProcess(rank, pid(), state, 0, "", Operation.NONE, Operation.NONE);
    }

    private int pid() {
        return 100 + rank;
    }

    private static boolean fits(Job.Cause cause, Call call) {
        return switch (cause) {
            case KERNEL -> call.isKernel();
            case LINK -> !call.isKernel();
            case OTHER_COLLECTIVE, SKIPPED_COLLECTIVE -> call.collective();
            case CODE, STOPPED, INTERPRETER_LOCK, OPEN_OPERATION -> true;
        };
    }

    private void begin(Job.Pause pause, Call call, long nowNanos) {
        cause = pause.cause();
        silent = pause.silent();
        switch (cause) {
            case KERNEL, LINK -> enqueue(call, nowNanos + pause.forNanos(), nowNanos);
            case OTHER_COLLECTIVE -> {
                usual = operation(call, 0);
                enqueue(new Call("broadcast", call.group(), true), 0, nowNanos);
            }
            case SKIPPED_COLLECTIVE -> {
                usual = operation(call, 0);
                launches++;
            }
            case CODE, STOPPED, INTERPRETER_LOCK, OPEN_OPERATION -> resumeNanos = nowNanos + pause.forNanos();
        }
    }

    private void enqueue(Call call, long stuckUntilNanos, long nowNanos) {
        launches++;
        queue.add(new Launch(call, sequences.merge(call.group().name(), 1L, Long::sum), usual, stuckUntilNanos));
        usual = call.isKernel() ? usual : Operation.NONE;
        moved(call, nowNanos);
    }

    private void moved(Call call, long nowNanos) {
        if (!call.isKernel()) {
            movedNanos.put(call.group().name(), nowNanos);
        }
    }

    private static Operation operation(Call call, long sequence) {
        return call.collective()
                ? new Operation(call.name(), call.group().name(), call.group().size(), sequence, "")
                : new Operation(call.name(), "", 0, 0, "");
    }
}
