package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.proto.v1.RunAdvice;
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
 * returns the new state and the actions. No other code of the operator ends a job whose commands run under a
 * supervisor, or asks for the eviction of its pods under {@code remediation.replace}. The decision is a table of named
 * rules (rows), which docs/reference/recovery.md lists in the same order.
 *
 * <p>A job's remedies ({@linkplain Rung rungs}) are a restart of the commands, a new pod, a new pod on another node,
 * and a hand-over. Each decision asks eight sections, each an enum whose constants are its rows:
 *
 * <ol> <li>{@link ObstacleRule}: can the group begin an epoch at all? <li>{@link LostPodRule}: does the job wait for a
 * pod that will not come back? <li>{@link StuckJobRule}: has an earlier restart or replacement left the job stuck?
 * <li>{@link WaitRule}: have the commands waited too long for their restart? <li>{@link MoveRule}: if they have not,
 * must a pod leave its node? <li>{@link FailureRule}: what else does the program's last failure call for?
 * <li>{@link SlowJobRule}: is a job that works worth an interruption?
 * <li>{@link TaintRule}: should the taint be lifted from a node that a pod was moved away from? </ol>
 *
 * <p>If no row matches, the commands restart as soon as enough pods are ready. The table never shortens the wait for
 * the last epoch's commands to end, so no row can make an old and a new command run side by side. Pods are replaced
 * only under {@code remediation.replace}, and a job is handed over only if
 * {@linkplain Commands#canBeHandedOver all its supervisors take the order to exit}.
 *
 * @param rows the rows that are in force
 */
public record RecoveryTable(Set<Rule<?, ?>> rows) {
    /** The rows for the end of an epoch. A failure that may not be retried comes before any eviction. */
    private static final List<Rule<JobFailure, Remedy>> FOR_FAILURE = Stream.<Rule<JobFailure, Remedy>>concat(
                    Stream.concat(
                            Stream.of(FailureRule.FATAL_EXIT_CODE, FailureRule.RETRY_FORBIDDEN),
                            Stream.of(MoveRule.values())),
                    Stream.of(FailureRule.values()))
            .distinct()
            .toList();

    /** All rows, in the order in which they are asked. */
    static final List<Rule<?, ?>> ALL_ROWS = Stream.<Rule<?, ?>[]>of(
                    ObstacleRule.values(),
                    LostPodRule.values(),
                    StuckJobRule.values(),
                    WaitRule.values(),
                    FOR_FAILURE.toArray(Rule<?, ?>[]::new),
                    SlowJobRule.values(),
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

    /** The nodes to reopen, and the failures that count against nodes. */
    private record OnNodes(List<Actions.NodeRelease> releases, List<Actions.NodeNote> failures) {}

    public Outcome decide(RecoveryState state, Observation seen) {
        ObstacleWatch obstacles = state.obstacles()
                .follow(seen, state.lostPods().silences(), start -> first(ObstacleRule.values(), start));
        LifelessWatch lifeless =
                state.lifeless().follow(seen, state.attempts().tries().renewed());
        PendingReplacement pending = state.replacement().follow(seen);
        Attempts attempts = withResults(state, seen);

        LostPodWatch.Result search = state.lostPods()
                .search(
                        seen,
                        attempts,
                        it -> first(LostPodRule.values(), it)
                                .filter(_ -> !obstacles
                                        .orders()
                                        .byPod()
                                        .containsKey(it.pod().uid())));
        RefusedPods refused = seen.mayReplacePods() ? state.refused().follow(seen) : RefusedPods.NONE;
        attempts = refused.addTo(
                LostPodWatch.withEvicted(attempts, search.lost()), seen.epoch().number());
        List<Replacement> forStuckJob =
                forStuckJob(new StuckJobRule.Job(seen, state, attempts, search.lost(), refused, lifeless.renewal()));
        RoomWatch room = state.room().follow(seen);
        TaintRule.ClosedNodes closed =
                new TaintRule.ClosedNodes(seen, attempts, room.waited().elapsed(seen.nowNanos()));
        List<Actions.NodeRelease> releases =
                matches(TaintRule.values(), closed).flatMap(List::stream).toList();
        for (Actions.NodeRelease release : releases) {
            room = release.reopening().waitedForRoom() ? room.afterWaitFor(release.node(), seen) : room;
        }
        Optional<JobFailure> failure = JobFailure.find(seen, attempts, state, barred(seen, pending.skipped()));
        Response response = respond(state, seen, attempts, search.lost(), failure, awaitsReopening(closed));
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
                room,
                refused,
                state.working().runningIf(seen.isIntact(), seen.nowNanos()));
        List<HealthEvent> events = Stream.concat(
                        response.begun.map(Exits::event).stream(),
                        obstacles
                                .inEffect()
                                .filter(_ -> state.obstacles().inEffect().isEmpty())
                                .flatMap(Obstacle::event)
                                .stream())
                .toList();
        Stream<Actions.NodeNote> notes = Stream.concat(
                failure.stream()
                        .flatMap(its ->
                                NodeNotes.of(its, seen.failure().suspects().what())),
                NodeNotes.of(search.lost(), refused));
        return new Outcome(
                next, actions(next, seen, response.remedy, forStuckJob, new OnNodes(releases, notes.toList()), events));
    }

    /**
     * Returns whether a pod without room will get a node that Fusebox has closed. A pod that must be near its peers
     * does not wait for that, because a hand-over may find room for all of them.
     */
    private static boolean awaitsReopening(TaintRule.ClosedNodes closed) {
        return closed.candidates().findAny().isPresent()
                && closed.seen()
                        .podsWithoutRoom()
                        .noneMatch(pod -> pod.scheduling().followsPeers());
    }

    /**
     * Returns the remedy of the first row that matches the failure and whose rung is not {@linkplain #barred barred}.
     * The forecast in {@code status.protection} asks this about failures that have not happened.
     */
    public Optional<Remedy> remedyFor(JobFailure failure) {
        return FOR_FAILURE.stream()
                .filter(rows::contains)
                .flatMap(row -> row.match(failure).stream())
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
        Optional<Rung> taken = state.replacement()
                .carriedOut(seen)
                .or(() ->
                        Optional.of(Rung.RESTART).filter(rung -> !seen.barrier().commandsMayRun()));
        return taken.map(rung -> attempts.withRung(epoch, rung)).orElse(attempts);
    }

    /**
     * Returns the orders to replace pods that come from {@link SlowJobRule}, {@link StuckJobRule} and {@link LostPodRule}. When a pod has
     * two orders, the repair planner follows the last. So the orders for lost pods come last, because only they can
     * delete a pod by force.
     */
    private List<Replacement> forStuckJob(StuckJobRule.Job job) {
        if (!job.seen().mayReplacePods()) {
            return List.of();
        }
        return Stream.of(
                        matches(SlowJobRule.values(), job.seen()),
                        matches(StuckJobRule.values(), job).flatMap(List::stream),
                        job.lost().stream().map(RecoveryTable::unlessItEndsWorkload))
                .flatMap(Function.identity())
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
     * Takes the remedy from {@link WaitRule} or, if none of its rows matches, from the rows for the failure. When a
     * hand-over begins, the clock of the wait for a restart is reset. When the commands have run again, the count of
     * hand-overs is reset too.
     */
    private Response respond(
            RecoveryState state,
            Observation seen,
            Attempts known,
            List<Replacement> lost,
            Optional<JobFailure> failure,
            boolean awaitsRoom) {
        Optional<Remedy> remedy = failure.flatMap(this::remedyFor);
        boolean stands =
                awaitsRoom || remedy.filter(Remedy.Pause.class::isInstance).isPresent();
        boolean hasRun = state.waitClock().isOver(seen, known);
        int handOvers = hasRun ? 0 : known.tries().handOvers();
        WaitClock clock = (hasRun ? state.waitClock().reset(known) : state.waitClock()).follow(seen, known, stands);
        Attempts attempts = known.withWait(clock.minutes(), handOvers);
        long waited = clock.seconds(seen.nowNanos());

        boolean stepsAsideSoon =
                state.obstacles().awaitsLoneStart(state.lostPods().silences());
        Optional<HandOver> forWait = first(
                WaitRule.values(), new WaitRule.Wait(seen, waited, handOvers, lost, known.hasWorked(), stepsAsideSoon));
        if (forWait.isPresent()) {
            Exits exits = Exits.afterWait(forWait.get(), seen);
            return new Response(
                    attempts.withWait(0, handOvers + 1),
                    clock.reset(attempts),
                    Optional.of(forWait.get()),
                    Optional.of(exits));
        }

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
            OnNodes onNodes,
            List<HealthEvent> events) {
        Optional<Obstacle> obstacle = next.obstacles().inEffect();
        Map<String, RunAdvice> commands = new HashMap<>();
        for (PodFact pod : seen.commands().wrappedPods()) {
            obstacle.map(found -> found.order(pod))
                    .or(() -> next.exits().flatMap(exits -> exits.order(pod, seen)))
                    .ifPresent(order -> commands.put(pod.uid(), order));
        }
        List<Actions.NodeRelease> releases = onNodes.releases;
        boolean runsLong = next.working().hasReached(Attempts.LONG_RUN_SECONDS, seen.nowNanos());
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
                        .map(_ -> "the commands to exit, so that their controller can act")
                        .or(() -> next.obstacles()
                                .found()
                                .flatMap(Obstacle::ranks)
                                .map(_ -> "the commands to step aside"))
                        .or(next.replacement()::awaited)
                        .or(() -> remedy.flatMap(RecoveryTable::awaited)),
                next.lostPods().silences().probers(),
                releases,
                Stream.concat(runsLong ? NodeNotes.ofLongRun(seen) : onNodes.failures.stream(), NodeNotes.ofPace(seen))
                        .toList(),
                SlowJobRule.avoided(seen),
                runsLong ? Optional.empty() : next.attempts().programAtFaultSince(),
                events,
                due.stream().filter(one -> one.rung() != Rung.RESTART).max(Comparator.comparing(Remedy::rung)),
                matches);
    }

    /** A job that is given up begins no epoch, also before its new pods can take the order to exit. */
    private static Optional<String> awaited(Remedy remedy) {
        return switch (remedy) {
            case Remedy.Pause pause -> Optional.of("the end of a pause after repeated failures");
            case HandOver handOver
            when handOver.manner() == HandOver.Manner.FINAL -> Optional.of("the workload to end");
            default -> Optional.empty();
        };
    }

    private <I, A> Optional<A> first(Rule<I, A>[] section, I input) {
        return matches(section, input).findFirst();
    }

    private <I, A> Stream<A> matches(Rule<I, A>[] section, I input) {
        return Stream.of(section).filter(rows::contains).flatMap(row -> row.match(input).stream());
    }
}
