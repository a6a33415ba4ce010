package dev.fusebox.load.faults;

import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.command.Poll;
import dev.fusebox.load.measure.Bound;
import dev.fusebox.load.measure.Lines;
import dev.fusebox.load.proxy.Route;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The scenarios with failing groups. Each reports its figures as it goes, and the counts of the run at its end. */
public final class Scenarios {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration OUTAGE = Duration.ofSeconds(10);
    private static final Duration BRIEF = Duration.ofSeconds(3);
    private static final double MOST_MOVE_SECONDS = 20;
    private static final double MOST_EXTRA_SECONDS = 2;
    private static final int RESTARTS = 3;

    /** Renewals after an outage, by which time a follower that was going to take over has done so. */
    private static final int SETTLING_RENEWALS = 4;

    private final Testbed bed;
    private final SplittableRandom random;
    private final Duration patience;
    private final Lines lines;
    private final Consumer<Bound> figures;
    private final Workload workload;
    private final Referee referee;

    /**
     * Starts the groups, and waits until they are intact.
     *
     * @param patience how long progress is awaited before its time is reported as infinite
     */
    public Scenarios(Testbed bed, long seed, Duration patience, Lines lines, Consumer<Bound> figures) {
        this.bed = bed;
        this.random = new SplittableRandom(seed);
        this.patience = patience;
        this.lines = lines;
        this.figures = figures;
        this.workload = new Workload(bed);
        this.referee = new Referee(bed, workload, patience, lines, figures);
        lines.say("starting the groups");
        workload.renew(patience);
    }

    /** Begins faults from the seed until the time is up. */
    public void random(Duration duration) {
        long begun = System.nanoTime();
        Deque<Fault> drawn = new ArrayDeque<>();
        int rounds = 0;
        do {
            if (drawn.isEmpty()) {
                drawn.addAll(Fault.drawEachKind(random));
            }
            round(drawn.remove(), true);
            rounds++;
        } while (System.nanoTime() - begun < duration.toNanos());
        lines.say("after " + rounds + " faults, the Lease has had " + bed.lease.terms() + " terms");
        end();
    }

    /** The faults that change the leader come first, and only the last demands repairs, so one warm-up covers all. */
    public void eachFaultOnce() {
        cutOffLeader(false);
        round(Fault.silence(Fault.Target.BOTH), false);
        round(Fault.down(BRIEF), false);
        round(Fault.unavailable(100, BRIEF), false);
        round(Fault.throttling(100, BRIEF), false);
        round(Fault.latency(Duration.ofSeconds(1), BRIEF), false);
        round(Fault.slowStatusWrites(BRIEF), true);
        end();
    }

    public void silent() {
        round(Fault.silence(Fault.Target.BOTH), true);
        end();
    }

    public void cutOff() {
        cutOffLeader(true);
        end();
    }

    /** Counts the outages after which another replica leads. */
    public void outages(int count) {
        int changes = 0;
        for (int outage = 1; outage <= count; outage++) {
            int terms = bed.lease.terms();
            Fault fault = Fault.drawOutage(OUTAGE, random);
            // The pause moves the outage against the replicas' rounds.
            Pause.sleep(Duration.ofMillis(random.nextInt(2_000)));
            fault.begin(bed);
            Pause.sleep(fault.duration());
            restore();
            referee.demand(List.of(renewals(1)), System.nanoTime());
            Poll.within(patience, POLL, renewals(SETTLING_RENEWALS).reached());
            boolean changed = bed.lease.terms() > terms;
            changes += changed ? 1 : 0;
            lines.say(
                    "outage " + outage + " (" + fault.words() + ") " + (changed ? "CHANGED" : "kept") + " the leader");
        }
        figures.accept(new Bound("outages of 10 s that changed the leader, of " + count, changes, 0, ""));
        referee.demand(failGroups(true), System.nanoTime());
        end();
    }

    /** Compares the slowest restart under slow status writes with the quickest one under fast writes. */
    public void slowWrites() {
        double fast = Double.POSITIVE_INFINITY;
        double slow = 0;
        for (int i = 0; i < RESTARTS; i++) {
            fast = Math.min(fast, restartSeconds("fast"));
            Fault.slowStatusWrites(Duration.ZERO).begin(bed);
            slow = Math.max(slow, restartSeconds("slow"));
        }
        figures.accept(new Bound(
                "a group of fixed size restarts later with slow writes by", slow - fast, MOST_EXTRA_SECONDS, "s"));
        end();
    }

    /** Times the members, and then ends the fault and waits for the status. */
    private double restartSeconds(String writes) {
        Job job = workload.ofFixedSize();
        long epoch = job.agents().intactEpoch();
        long begun = System.nanoTime();
        BooleanSupplier whole = job.burn();
        double seconds = Poll.within(patience, POLL, () -> job.agents().intactEpoch() > epoch)
                ? (job.agents().intactAtNanos() - begun) / 1e9
                : Double.POSITIVE_INFINITY;
        lines.say("with %s writes, the members are intact %.2f s after the failure".formatted(writes, seconds));
        restore();
        referee.demand(List.of(new Goal(Goal.Kind.REFORMED, job.key(), whole)), System.nanoTime());
        return seconds;
    }

    /** The leader stays cut off until its successor has the agents and has made progress. */
    private void cutOffLeader(boolean withRepairs) {
        Fault fault = Fault.cut(Fault.Target.LEADER, Duration.ZERO);
        lines.say(fault.description());
        String old = bed.lease.holder();
        long begun = System.nanoTime();
        fault.begin(bed);
        // The old leader still hears of these failures, but can store nothing about them.
        List<Goal> goals = new ArrayList<>(List.of(workload.burnGroup()));
        if (withRepairs) {
            goals.add(workload.breakPod());
        }
        int agents = workload.agents() - (withRepairs ? 1 : 0);
        boolean moved = Poll.within(
                patience,
                POLL.multipliedBy(5),
                () -> bed.operators.all().stream()
                        .anyMatch(replica -> !replica.name().equals(old) && replica.attachedAgents() >= agents));
        double seconds = moved ? (System.nanoTime() - begun) / 1e9 : Double.POSITIVE_INFINITY;
        if (!moved) {
            lines.say(bed.operators.diagnosis());
        }
        figures.accept(
                new Bound("the agents of a cut-off leader are with the new one", seconds, MOST_MOVE_SECONDS, "s"));
        long movedNanos = System.nanoTime();
        goals.addAll(failGroups(withRepairs));
        referee.demand(goals, movedNanos);
        restore();
    }

    /** Groups fail at a random moment of the fault, and others at its end. */
    private void round(Fault fault, boolean withRepairs) {
        lines.say(fault.description());
        int terms = bed.lease.terms();
        long begun = System.nanoTime();
        fault.begin(bed);
        Pause.until(begun + (long) (random.nextDouble() * fault.duration().toNanos()));
        List<Goal> goals = failGroups(withRepairs);
        Pause.until(begun + fault.duration().toNanos());
        restore();
        long ended = fault.duration().isZero() ? begun : System.nanoTime();
        goals.add(renewals(1));
        goals.addAll(failGroups(withRepairs));
        referee.demand(goals, ended);
        if (bed.lease.terms() > terms) {
            lines.say(bed.lease.holder() + " has taken the Lease");
        }
    }

    private List<Goal> failGroups(boolean withRepair) {
        List<Goal> goals = new ArrayList<>(List.of(workload.burnGroup(), workload.startGroup()));
        if (withRepair) {
            goals.add(workload.breakPod());
        }
        return goals;
    }

    /** Demands one write more, because the first may have been on its way already. */
    private Goal renewals(int count) {
        long before = bed.lease.writes();
        return new Goal(Goal.Kind.LEASE, "the operators", () -> bed.lease.writes() > before + count);
    }

    private void restore() {
        bed.proxy.routes().forEach(Route::restore);
    }

    private void end() {
        referee.counts().forEach(figures);
    }
}
