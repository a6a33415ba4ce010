package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.proto.v1.RunAdvice;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides how a job recovers from a failure. {@link #decide} takes the job's recovery state and what was observed, and
 * returns the new state and the actions. No other code of the operator ends a job whose commands run under the
 * supervisor {@code fusebox-run}, or asks for the eviction of its pods under {@code remediation.replace}. The decision
 * is a table of named rules (rows), which docs/reference/recovery.md lists in the same order.
 *
 * <p>A job runs in epochs, which are attempts of all its commands to run together. Its remedies
 * ({@linkplain Rung rungs}) are a restart of the commands, a new pod, a new pod on another node, and a hand-over, in
 * which the commands exit so that the workload's own controller acts. Each decision asks six sections, each an enum
 * whose constants are its rows:
 *
 * <ol> <li>{@link ObstacleRule}: can the group begin an epoch at all? <li>{@link LostPodRule}: does the job wait for a
 * pod that will not come back? <li>{@link StuckJobRule}: has an earlier restart or replacement left the job stuck?
 * <li>{@link WaitRule}: have the commands waited too long for their restart? <li>{@link FailureRule}: if they have not,
 * what does the program's last failure call for? <li>{@link TaintRule}: should the taint be lifted from a node that a
 * pod was moved away from? </ol>
 *
 * <p>If no row matches, the commands restart as soon as enough pods are ready. The table never shortens the wait for
 * the last epoch's commands to end, so no row can make an old and a new command run side by side. Pods are replaced
 * only under {@code remediation.replace}, and a job is handed over only if
 * {@linkplain Commands#canBeHandedOver all its supervisors take the order to exit}.
 *
 * @param rows the rows that are in force
 */
public record RecoveryTable(Set<Rule<?, ?>> rows) {
    /** All rows, in the order in which they are asked. */
    static final List<Rule<?, ?>> ALL_ROWS = Stream.<Rule<?, ?>[]>of(
                    ObstacleRule.values(),
                    LostPodRule.values(),
                    StuckJobRule.values(),
                    WaitRule.values(),
                    FailureRule.values(),
                    TaintRule.values())
            .flatMap(Stream::of)
            .toList();

    public static final RecoveryTable COMPLETE = new RecoveryTable(Set.copyOf(ALL_ROWS));

    /** The result of a decision. */
    public record Outcome(RecoveryState state, Actions actions) {}

    /**
     * The result of {@link #respond}: the updated attempts, the clock of the wait for a restart, the chosen remedy, and
     * the hand-over if this decision has begun one.
     */
    private record Response(Attempts attempts, WaitClock clock, Optional<Remedy> remedy, Optional<Exits> begun) {}

    public Outcome decide(RecoveryState state, Observation seen) {
        ObstacleWatch obstacles = state.obstacles().follow(seen, start -> first(ObstacleRule.values(), start));
        LifelessWatch lifeless =
                state.lifeless().follow(seen, state.attempts().tries().renewed());
        PendingReplacement pending = state.replacement().follow(seen);
        Attempts attempts = withResults(state, seen);

        LostPodWatch.Result search = state.lostPods().search(seen, attempts, pod -> first(LostPodRule.values(), pod));
        attempts = LostPodWatch.withEvicted(attempts, search.lost());
        List<Replacement> forStuckJob =
                forStuckJob(new StuckJobRule.Job(seen, attempts, search.lost(), lifeless.renewal()));

        Stopwatch withoutRoom = state.withoutRoom().runningIf(TaintRule.awaitsRoom(seen), seen.nowNanos());
        Response response = respond(state, seen, attempts, search.lost(), pending.skipped(), withoutRoom.isRunning());

        RecoveryState next = new RecoveryState(
                response.attempts,
                state.starts(),
                pending.with(
                        response.remedy.filter(Replacement.class::isInstance).map(Replacement.class::cast)),
                response.begun.or(state::exits).flatMap(exits -> exits.follow(seen)),
                response.clock,
                search.next(),
                lifeless,
                obstacles,
                withoutRoom);
        List<HealthEvent> events = Stream.concat(
                        response.begun.map(Exits::event).stream(),
                        obstacles
                                .inEffect()
                                .filter(any -> state.obstacles().inEffect().isEmpty())
                                .flatMap(Obstacle::event)
                                .stream())
                .toList();
        return new Outcome(next, actions(next, seen, response.remedy, forStuckJob, events));
    }

    /**
     * Returns the remedy of the first row that matches the failure and whose rung is not {@linkplain #barred barred}.
     * The forecast in {@code status.protection} asks this about failures that have not happened.
     */
    public Optional<Remedy> remedyFor(JobFailure failure) {
        return matches(FailureRule.values(), failure)
                .filter(remedy -> !failure.barred().contains(remedy.rung()))
                .findFirst();
    }

    /**
     * Records in the job's attempts which remedies have been carried out, so that the rows know what has been tried. A
     * replacement counts once it has taken effect, and a restart once no command of the last epoch can still run.
     */
    private static Attempts withResults(RecoveryState state, Observation seen) {
        long epoch = seen.epoch().number();
        Attempts attempts =
                state.lifeless().hasBegunRenewal(seen) ? state.attempts().withRenewed(true) : state.attempts();
        Optional<Rung> taken = state.replacement().carriedOut(seen).or(() -> Optional.of(Rung.RESTART)
                .filter(rung -> !seen.barrier().commandsMayRun()));
        return taken.map(rung -> attempts.withRung(epoch, rung)).orElse(attempts);
    }

    /**
     * Returns the orders to replace pods that come from {@link StuckJobRule} and {@link LostPodRule}. When a pod has
     * two orders, the repair planner follows the last. So the orders for lost pods come last, because only they can
     * delete a pod by force.
     */
    private List<Replacement> forStuckJob(StuckJobRule.Job job) {
        if (!job.seen().mayReplacePods()) {
            return List.of();
        }
        return Stream.concat(
                        matches(StuckJobRule.values(), job).flatMap(List::stream),
                        job.lost().stream().map(RecoveryTable::unlessItEndsWorkload))
                .toList();
    }

    /**
     * When the eviction of a lost pod would end its workload, the order is kept but marked as blocked, so that the
     * status shows why the pod stays.
     */
    private static Replacement unlessItEndsWorkload(Replacement lost) {
        if (WorkloadLimits.survivesEvictions(lost.pod(), 1)) {
            return lost;
        }
        Removal removal = lost.removal();
        List<Reason> obstacles = Stream.concat(Stream.of(Reason.WOULD_END_WORKLOAD), removal.obstacles().stream())
                .toList();
        return new Replacement(
                lost.rule(), lost.rung(), lost.pod(), new Removal(removal.ground(), removal.id(), obstacles));
    }

    /**
     * Asks {@link WaitRule} and, if none of its rows matches, {@link FailureRule}. When a hand-over begins, the clock
     * of the wait for a restart is reset. When the commands have run again, the count of hand-overs is reset too.
     */
    private Response respond(
            RecoveryState state,
            Observation seen,
            Attempts known,
            List<Replacement> lost,
            Set<Rung> skipped,
            boolean awaitsRoom) {
        boolean hasRun = state.waitClock().isOver(seen, known);
        int handOvers = hasRun ? 0 : known.tries().handOvers();
        WaitClock clock = (hasRun ? state.waitClock().reset(known) : state.waitClock()).follow(seen, known, awaitsRoom);
        Attempts attempts = known.withWait(clock.minutes(), handOvers);
        long waited = clock.seconds(seen.nowNanos());

        Optional<HandOver> forWait = first(WaitRule.values(), new WaitRule.Wait(seen, waited, handOvers, lost));
        if (forWait.isPresent()) {
            Exits exits = Exits.afterWait(forWait.get(), seen);
            return new Response(
                    attempts.withWait(0, handOvers + 1),
                    clock.reset(attempts),
                    Optional.of(forWait.get()),
                    Optional.of(exits));
        }

        Optional<JobFailure> failure = JobFailure.find(seen, attempts, state.starts(), barred(seen, skipped));
        Optional<Remedy> remedy = failure.flatMap(this::remedyFor);
        Optional<Exits> begun = state.exits().isEmpty() && remedy.orElse(null) instanceof HandOver handOver
                ? Exits.afterFailure(handOver, failure.orElseThrow(), seen)
                : Optional.empty();
        if (begun.isEmpty()) {
            return new Response(attempts, clock, remedy, begun);
        }
        Attempts handedOver =
                attempts.withRung(seen.epoch().number(), Rung.HAND_OVER).withWait(0, handOvers + 1);
        return new Response(handedOver, clock.reset(attempts), remedy, begun);
    }

    /**
     * Returns the rungs that a failure cannot get now. They are the {@code skipped} ones, which were refused or took
     * too long, those that evict a pod if pods may not be replaced, and the hand-over unless the group waits for its
     * next epoch and all supervisors take the order to exit.
     */
    private static Set<Rung> barred(Observation seen, Set<Rung> skipped) {
        Set<Rung> barred = new HashSet<>(skipped);
        if (!seen.mayReplacePods()) {
            Stream.of(Rung.values()).filter(rung -> rung.repair.isPresent()).forEach(barred::add);
        }
        if (!seen.isGathering() || !seen.commands().canBeHandedOver()) {
            barred.add(Rung.HAND_OVER);
        }
        return barred;
    }

    private Actions actions(
            RecoveryState next,
            Observation seen,
            Optional<Remedy> remedy,
            List<Replacement> forStuckJob,
            List<HealthEvent> events) {
        Optional<Obstacle> obstacle = next.obstacles().inEffect();
        Map<String, RunAdvice> commands = new HashMap<>();
        for (PodFact pod : seen.commands().wrappedPods()) {
            obstacle.map(found -> found.order(pod))
                    .or(() -> next.exits().flatMap(exits -> exits.order(pod, seen)))
                    .ifPresent(order -> commands.put(pod.uid(), order));
        }
        Duration withoutRoom = next.withoutRoom().elapsed(seen.nowNanos());
        List<Actions.NodeRelease> releases = seen.repairs().taintedNodes().entrySet().stream()
                .map(node -> new TaintRule.TaintedNode(node.getKey(), node.getValue(), next.attempts(), withoutRoom))
                .flatMap(node -> first(TaintRule.values(), node).stream())
                .toList();
        List<Remedy> due = Stream.concat(
                        forStuckJob.stream().filter(order -> order.removal().isConfirmed()), remedy.stream())
                .toList();
        List<Actions.Match> matches = Stream.of(
                        obstacle.map(Obstacle::match).stream(),
                        due.stream().map(Actions.Match::of),
                        releases.stream()
                                .map(release -> new Actions.Match(release.rule(), "reopen the node", release.node())))
                .flatMap(Function.identity())
                .toList();
        return new Actions(
                next.replacement().order(),
                forStuckJob,
                commands,
                next.exits()
                        .map(any -> "the commands to exit, so that their controller can act")
                        .or(next.replacement()::awaited),
                next.lostPods().silences().probers(),
                releases,
                events,
                due.stream().filter(one -> one.rung() != Rung.RESTART).max(Comparator.comparing(Remedy::rung)),
                matches);
    }

    private <I, A> Optional<A> first(Rule<I, A>[] section, I input) {
        return matches(section, input).findFirst();
    }

    private <I, A> Stream<A> matches(Rule<I, A>[] section, I input) {
        return Stream.of(section).filter(rows::contains).flatMap(row -> row.match(input).stream());
    }
}
