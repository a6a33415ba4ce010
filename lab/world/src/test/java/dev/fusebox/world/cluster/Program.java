package dev.fusebox.world.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * A training program, with or without Fusebox. Its ranks meet, load, and then make one step per second. A rank that
 * misses a peer, at the rendezvous or later, fails after NCCL's timeout.
 */
public final class Program {
    public static final int TIMEOUT_SECONDS = 600;

    /** Unless {@link #defectStep} draws another, a defect strikes at this step of a run, before the next checkpoint. */
    public static final int CRASH_STEP = 5;

    private static final int SKIPPABLE_STEPS = 60;

    /** The steps between two checkpoints. */
    public int checkpointSteps = 30;

    /** Whether the ranks write a checkpoint if they all get SIGTERM together, and are given the time. */
    public boolean savesOnSignal;

    /** How long the ranks load after they have met. */
    public int startSeconds = 1;

    /** Whether a load on sound nodes can be skipped up to its end. */
    public boolean skipsWholeLoads;

    public boolean reportsSteps;

    /** Draws, for each run, the step from which a defect strikes. */
    public IntSupplier defectStep = () -> CRASH_STEP;

    /** False if the program never saves, or has a bug that comes before each checkpoint. */
    public boolean saves = true;

    /** While this is true, all ranks fail as soon as they load or step. */
    public boolean storageIsDown;

    /** Whether a rank fails as soon as a peer's connection closes, as over TCP. Over InfiniBand it blocks. */
    public boolean failsWithPeers;

    /** Is told of the pod for whose rank the others begin to wait. */
    Consumer<SimPod> onHang = pod -> {};

    Consumer<SimPod> onStuck = pod -> pod.outlivesKill = true;

    /** Runs before the program may change its state. */
    Runnable beforeTick = () -> {};

    private final World world;
    private final int size;
    private final Map<Predicate<SimPod>, Crash> defects = new LinkedHashMap<>();

    /** The ranks at the rendezvous, with the times of their starts. */
    private final Map<Rank, Double> waiting = new LinkedHashMap<>();

    private final List<Run> runs = new ArrayList<>();
    private long checkpoint;
    private int steadySeconds;
    private double slowedSeconds;
    private int starts;
    private double furthestStep;
    private int furthestStart;
    private double startedAt;

    /** One command. */
    interface Rank {
        SimPod pod();

        /** Returns whether it runs, is not frozen, and has got no signal. */
        boolean isUndisturbed();

        /** Returns whether its first process has exited. */
        boolean hasExited();

        void fail(Crash how, OptionalLong step);

        /** Returns whether it has saved on SIGTERM, and the peer had begun to before it was done. */
        default boolean hasSavedWith(Rank peer) {
            return false;
        }
    }

    /**
     * What a probe inside a rank sees.
     *
     * @param stillSeconds since the last step; 0 while the rank loads or steps
     * @param waits whether the rank stands in a collective
     */
    record Sight(int stillSeconds, boolean waits) {}

    /**
     * What the latest ranks that have met do.
     *
     * @param start how often ranks had met by then
     * @param pods those whose ranks still run
     */
    record Activity(int start, List<SimPod> pods, State state) {
        enum State {
            LOADS,
            WORKS,
            BLOCKED
        }
    }

    /** Ranks that have met. */
    private final class Run {
        final List<Rank> ranks;
        final long resumed = checkpoint;
        final int strikeStep = defectStep.getAsInt();
        double steps = -startSeconds;
        Optional<Rank> hung = Optional.empty();
        int blockedSeconds;
        int pauseSeconds;

        /** The time of the alarm that rings before a defect strikes, or 0. The steps until then can be skipped. */
        double strikesAfter;

        Run(List<Rank> ranks) {
            this.ranks = ranks;
        }

        /** Returns whether the ranks have made a step. */
        boolean tick() {
            pauseSeconds = Math.max(0, pauseSeconds - 1);
            if (hung.isPresent() || pauseSeconds > 0 || !canCommunicate(ranks)) {
                blockedSeconds++;
                ranks.stream()
                        .filter(rank -> !hung.equals(Optional.of(rank)))
                        .filter(rank -> blockedSeconds >= TIMEOUT_SECONDS || seesClosedConnection(rank))
                        .toList()
                        .forEach(rank -> fail(rank, Crash.LOST_PEER));
                return false;
            }
            blockedSeconds = 0;
            if (storageIsDown) {
                ranks.forEach(rank -> fail(rank, Crash.STORAGE));
                return false;
            }
            work(1);
            if (steps >= strikeStep) {
                defects.forEach((where, how) ->
                        ranks.stream().filter(rank -> where.test(rank.pod())).forEach(rank -> fail(rank, how)));
            }
            ranks.forEach(rank -> rank.pod().node.defects.forEach(defect -> strike(rank, defect)));
            if (strikesAfter == 0 && steps > 0 && strikeStep - steps > SKIPPABLE_STEPS && !isSound()) {
                strikesAfter = world.now() + strikeStep - steps;
                world.wakeAfter(strikeStep - steps);
            }
            return steps > 0;
        }

        void work(int seconds) {
            double done = steps >= 0 ? seconds / (1 + slowdown()) : seconds;
            steps += done;
            slowedSeconds += seconds - done;
            if (resumed + steps > furthestStep) {
                furthestStep = resumed + steps;
                furthestStart = starts;
            }
            if (saves) {
                checkpoint =
                        Math.max(checkpoint, resumed + (long) steps - Math.floorMod((long) steps, checkpointSteps));
            }
        }

        double slowdown() {
            double size = 0;
            for (Rank rank : ranks) {
                size = Math.max(size, rank.pod().node.slowdown());
            }
            return size;
        }

        /** Returns whether all ranks have exited, and keeps what they have saved at their end. */
        boolean end() {
            if (!ranks.stream().allMatch(Rank::hasExited)) {
                return false;
            }
            if (savesOnSignal
                    && hung.isEmpty()
                    && ranks.stream().allMatch(rank -> ranks.stream().allMatch(rank::hasSavedWith))) {
                checkpoint = Math.max(checkpoint, resumed + (long) steps);
            }
            return true;
        }

        void strike(Rank rank, NodeDefect defect) {
            boolean allowsNoStep = defect == NodeDefect.DEAD_LINK || defect == NodeDefect.GPU_LOST;
            if (steps < (allowsNoStep ? 1 : strikeStep)) {
                return;
            }
            switch (defect) {
                case GPU_RAISES, GPU_LOST -> fail(rank, Crash.EXCEPTION);
                case GPU_ABORTS -> fail(rank, Crash.WATCHDOG);
                case GPU_HANGS -> hang(rank);
                case DEAD_LINK -> {
                    // Either end may be the first to complain.
                    List<Rank> ends = List.of(rank, ranks.get((ranks.indexOf(rank) + 1) % ranks.size()));
                    (strikeStep % 2 == 0 ? ends : ends.reversed()).forEach(end -> fail(end, Crash.REMOTE_ERROR));
                }
            }
        }

        void hang(Rank rank) {
            hung = Optional.of(rank);
            onHang.accept(rank.pod());
        }

        /** Returns whether the ranks load, or step towards a defect, and nothing else happens to them. */
        boolean goesOn() {
            return (steps < 0 || world.now() < strikesAfter)
                    && hung.isEmpty()
                    && pauseSeconds == 0
                    && !storageIsDown
                    && canCommunicate(ranks);
        }

        boolean isSound() {
            return hung.isEmpty()
                    && ranks.stream()
                            .map(Rank::pod)
                            .allMatch(pod -> pod.node.defects.isEmpty()
                                    && defects.keySet().stream().noneMatch(where -> where.test(pod)));
        }

        boolean seesClosedConnection(Rank rank) {
            return failsWithPeers
                    && ranks.stream()
                            .anyMatch(peer -> peer.hasExited()
                                    && peer.pod().node.reachesApi()
                                    && peer.pod().reaches(rank.pod()));
        }

        void fail(Rank rank, Crash how) {
            if (rank.isUndisturbed()) {
                rank.fail(
                        how,
                        reportsSteps && steps > 0 ? OptionalLong.of(resumed + (long) steps) : OptionalLong.empty());
            }
        }
    }

    public Program(World world, int size) {
        this.world = world;
        this.size = size;
        world.everySecond(this::tick);
    }

    void started(Rank rank) {
        waiting.put(rank, world.now());
        startedAt = world.now();
    }

    private void tick() {
        beforeTick.run();
        waiting.keySet().removeIf(Rank::hasExited);
        runs.removeIf(Run::end);
        Map<Integer, Rank> newest = new TreeMap<>();
        waiting.keySet().forEach(rank -> newest.put(rank.pod().index(), rank));
        List<Rank> met = List.copyOf(newest.values());
        if (met.size() == size && canCommunicate(met)) {
            met.forEach(waiting::remove);
            runs.add(new Run(met));
            starts++;
            if (skipsWholeLoads && runs.getLast().isSound()) {
                world.afterIdleTime(startSeconds, () -> {});
            } else {
                world.wakeAfter(startSeconds);
            }
        }
        waiting.forEach((rank, since) -> {
            if (world.now() - since >= TIMEOUT_SECONDS && rank.isUndisturbed()) {
                rank.fail(Crash.LOST_PEER, OptionalLong.empty());
            }
        });
        boolean stepped = false;
        for (Run run : runs) {
            stepped |= run.tick();
        }
        steadySeconds = stepped ? steadySeconds + 1 : 0;
    }

    private static boolean canCommunicate(List<Rank> ranks) {
        return ranks.stream()
                .allMatch(rank -> rank.isUndisturbed()
                        && rank.pod().reaches(ranks.getFirst().pod()));
    }

    /** Lets the ranks in those pods crash in every run.  */
    public void alwaysCrash(Predicate<SimPod> where, Crash how) {
        defects.put(where, how);
    }

    /** Lets the pod's rank crash once, if it has met its peers. */
    public void crash(SimPod pod, Crash how) {
        runs.forEach(run -> run.ranks.stream().filter(rank -> rank.pod() == pod).forEach(rank -> run.fail(rank, how)));
    }

    /** Lets the pod's rank stand still for the rest of its run, if it has met its peers. */
    public void hang(SimPod pod) {
        runs.forEach(run -> run.ranks.stream().filter(rank -> rank.pod() == pod).forEach(run::hang));
    }

    /** Lets the pod's rank crash, and leave a process behind that survives SIGKILL. */
    public void crashAndStay(SimPod pod) {
        onStuck.accept(pod);
        crash(pod, Crash.EXCEPTION);
    }

    /** Lets the ranks that work now stand still for that long, without a sign of life. */
    public void pause(int seconds) {
        if (steadySeconds > 0) {
            for (Run run : runs) {
                run.pauseSeconds = seconds;
                onHang.accept(run.ranks.getFirst().pod());
            }
        }
    }

    /** Returns what the rank does; empty before it has met its peers. In a pause, the others wait for the first. */
    Optional<Sight> sight(Rank rank) {
        return runs.stream().filter(run -> run.ranks.contains(rank)).findFirst().map(run -> {
            Optional<Rank> awaited =
                    run.hung.or(() -> Optional.of(run.ranks.getFirst()).filter(_ -> run.pauseSeconds > 0));
            return new Sight(run.blockedSeconds, !awaited.equals(Optional.of(rank)));
        });
    }

    /** Returns what the latest run does; empty if there is none. */
    Optional<Activity> activity() {
        if (runs.isEmpty()) {
            return Optional.empty();
        }
        Run run = runs.getLast();
        List<SimPod> pods = new ArrayList<>(size);
        for (Rank rank : run.ranks) {
            if (!rank.hasExited()) {
                pods.add(rank.pod());
            }
        }
        Activity.State state = run.steps < 0 ? Activity.State.LOADS : Activity.State.WORKS;
        return Optional.of(new Activity(starts, pods, run.blockedSeconds > 0 ? Activity.State.BLOCKED : state));
    }

    /** Returns by how much slow nodes make each step of the latest run longer. */
    public double slowdown() {
        return runs.isEmpty() ? 0 : runs.getLast().slowdown();
    }

    /** Returns whether the job steps, and will go on so until something else happens. */
    public boolean isSteady() {
        return steadySeconds > 0
                && !storageIsDown
                && !hasLooseEnds()
                && runs.stream().allMatch(Run::isSound);
    }

    /** Returns whether the job is steady, loads or awaits a defect undisturbed, or has no command at all. Such time can be skipped. */
    public boolean rests() {
        return isSteady() || (!hasLooseEnds() && runs.stream().allMatch(Run::goesOn));
    }

    /** Loads or makes the steps for that much skipped time. */
    public void skip(int seconds) {
        if (rests()) {
            steadySeconds += isSteady() ? seconds : 0;
            runs.forEach(run -> run.work(seconds));
        }
    }

    /** Returns the number of saved steps. */
    public long checkpoint() {
        return checkpoint;
    }

    /** Returns the saved steps, and those of a run that goes on. */
    public double progress() {
        return runs.stream()
                .filter(run -> run.blockedSeconds == 0 && canCommunicate(run.ranks))
                .mapToDouble(run -> run.resumed + run.steps)
                .reduce(checkpoint, Math::max);
    }

    /** Returns the time that slow nodes have cost. */
    public double slowedSeconds() {
        return slowedSeconds;
    }

    /** Returns for how long the job has made its steps without a break. */
    public int steadySeconds() {
        return steadySeconds;
    }

    /** Returns how often ranks have met. */
    public int starts() {
        return starts;
    }

    /** Returns how often they have met since the run that got furthest. */
    public int startsWithoutProgress() {
        return starts - furthestStart;
    }

    /** Returns when the latest command has started. */
    public double startedAt() {
        return startedAt;
    }

    /** Returns whether a timer may still act: a command runs beside those that work, or on a silent node. */
    public boolean hasLooseEnds() {
        return runs.size() > 1
                || !waiting.isEmpty()
                || runs.stream()
                        .flatMap(run -> run.ranks.stream())
                        .anyMatch(rank -> !rank.pod().node.reachesApi());
    }
}
