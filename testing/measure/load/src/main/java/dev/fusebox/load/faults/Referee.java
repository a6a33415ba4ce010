package dev.fusebox.load.faults;

import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.load.cluster.OperatorReplica;
import dev.fusebox.load.measure.Bound;
import dev.fusebox.load.measure.Lines;
import dev.fusebox.load.proxy.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Times the progress after a fault, counts what must never happen, and lets the run go on when operators are stuck. */
final class Referee {
    private static final double MOST_SECONDS = 30;

    /** The documented time in which a new leader makes no repair. */
    private static final Duration WARM_UP = Duration.ofSeconds(60);

    private static final Duration POLL = Duration.ofMillis(200);

    private final Testbed bed;
    private final Workload workload;
    private final Duration patience;
    private final Lines lines;
    private final Consumer<Bound> figures;
    private int exits;

    Referee(Testbed bed, Workload workload, Duration patience, Lines lines, Consumer<Bound> figures) {
        this.bed = bed;
        this.workload = workload;
        this.patience = patience;
        this.lines = lines;
        this.figures = figures;
    }

    /** Waits for the goals, and reports the longest time of each kind: infinity if one is never reached. */
    void demand(List<Goal> goals, long faultEndedNanos) {
        Map<Goal.Kind, Double> seconds = new EnumMap<>(Goal.Kind.class);
        List<Goal> open = new ArrayList<>(goals);
        while (!open.isEmpty()
                && System.nanoTime() - faultEndedNanos < patienceFor(open).toNanos()
                && exited().isEmpty()) {
            Pause.sleep(POLL);
            for (Goal goal : List.copyOf(open)) {
                if (goal.reached().getAsBoolean()) {
                    open.remove(goal);
                    seconds.merge(goal.kind(), secondsOwed(goal.kind(), faultEndedNanos), Math::max);
                }
            }
        }
        for (Goal goal : open) {
            lines.say("never reached for " + goal.subject() + ": " + goal.kind().words);
            seconds.put(goal.kind(), Double.POSITIVE_INFINITY);
        }
        boolean stuck = !open.isEmpty() || !exited().isEmpty();
        if (stuck) {
            lines.say(bed.operators.diagnosis());
        }
        exits += exited().size();
        seconds.forEach((kind, worst) -> figures.accept(new Bound(kind.words, worst, MOST_SECONDS, "s")));
        counts().stream().filter(count -> !count.met()).forEach(figures);
        if (stuck) {
            startOver();
        } else {
            workload.endRound();
        }
    }

    private Duration patienceFor(List<Goal> open) {
        return open.stream().allMatch(goal -> goal.kind() == Goal.Kind.REPAIRED) ? patience.plus(WARM_UP) : patience;
    }

    /** A repair is owed from the end of the fault or of the leader's warm-up, whichever is later. */
    private double secondsOwed(Goal.Kind kind, long faultEndedNanos) {
        long now = System.nanoTime();
        long sinceFault = now - faultEndedNanos;
        long sinceWarmUp = now - bed.lease.heldSinceNanos() - WARM_UP.toNanos();
        return (kind == Goal.Kind.REPAIRED ? Math.clamp(sinceWarmUp, 0, sinceFault) : sinceFault) / 1e9;
    }

    private List<OperatorReplica> exited() {
        return bed.operators.all().stream().filter(replica -> !replica.runs()).toList();
    }

    private void startOver() {
        lines.say("replacing both operators and all groups, so that the run can go on");
        bed.operators.all().forEach(replica -> replica.end(false));
        bed.proxy.routes().forEach(Route::restore);
        bed.operators.complete();
        workload.renew(patience);
    }

    /** Returns the counts of the whole run so far. */
    List<Bound> counts() {
        Set<GroupEpoch> falseBurns = workload.falseBurns();
        List<String> evicted = bed.pods.wronglyEnded();
        if (!falseBurns.isEmpty() || !evicted.isEmpty()) {
            lines.say("so far, falsely burnt: " + falseBurns + "; wrongly evicted: " + evicted);
        }
        return List.of(
                new Bound("false burns", falseBurns.size(), 0, ""),
                new Bound("wrong actions", (double) evicted.size() + workload.restartOrders(), 0, ""),
                new Bound("replicas that exited", exits, 0, ""));
    }
}
