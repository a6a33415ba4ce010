package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.barrier.AwaitedPod;
import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.epoch.GroupPhase;
import dev.fusebox.operator.health.incident.AttemptRecorder;
import dev.fusebox.operator.health.incident.IncidentTracker;
import dev.fusebox.operator.health.incident.LifelessRestarts;
import dev.fusebox.operator.health.incident.ProgramFailure;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.ladder.Attempt;
import dev.fusebox.operator.health.ladder.Facts;
import dev.fusebox.operator.health.ladder.HandOver;
import dev.fusebox.operator.health.ladder.History;
import dev.fusebox.operator.health.ladder.Ladder;
import dev.fusebox.operator.health.ladder.Recovery;
import dev.fusebox.operator.health.ladder.Step;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RemovalId;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Asks the ladder at each evaluation of a group, and records the steps that are taken. Not thread-safe. */
public final class RecoveryTracker {
    private final CurrentEpoch epoch;
    private final IncidentTracker incidents;
    private final AttemptRecorder attempts;
    private final LifelessRestarts lifeless;
    private final Commands commands;
    private ClusterFacts cluster = new ClusterFacts();
    private RepairResults results = RepairResults.NONE;
    private Recovery answer = Recovery.RESTART;
    private Climb climb = new Climb();
    private Optional<Exits> exits = Optional.empty();
    private WaitClock clock;
    private long attemptEpoch;

    /** Whether a created group has been intact. Its controller may have deleted all pods without an incident. */
    private boolean wasIntact;

    /** By pod UID: the number of epochs in which its container has run. */
    private Map<String, Integer> starts = Map.of();

    public RecoveryTracker(
            CurrentEpoch epoch, IncidentTracker incidents, AttemptRecorder attempts, LifelessRestarts lifeless) {
        this.epoch = epoch;
        this.incidents = incidents;
        this.attempts = attempts;
        this.lifeless = lifeless;
        this.commands = new Commands(epoch, epoch.reports().agentStates());
        this.clock = new WaitClock(attempts.history().standstill().waitedMinutes());
        this.attemptEpoch = lastAttemptEpoch();
    }

    /** Sets the source of pods and nodes. */
    public void cluster(ClusterFacts facts) {
        cluster = facts;
    }

    /** Takes the planner's results. Returns whether they have changed. */
    public boolean results(RepairResults newest) {
        boolean changed = !newest.equals(results);
        results = newest;
        return changed;
    }

    /** Records that the status has a hand-over in that epoch. */
    public void handOverStored(long number) {
        exits.filter(any -> number == epoch.number()).ifPresent(Exits::stored);
    }

    public Recovery answer() {
        return answer;
    }

    /**
     * Decides, and returns what the next epoch has to wait for.
     *
     * @param unended the pods whose commands may still run
     * @param leading whether this replica holds the leader's Lease
     */
    public Optional<String> update(
            Evaluation now, List<AwaitedPod> unended, Predicate<String> isNodeReady, boolean leading) {
        List<PodFact> pods = now.pods().selected();
        boolean ended = unended.stream().allMatch(AwaitedPod::outlivesItsKill);
        climb.follow(answer.climb(), results, cluster, now).ifPresent(this::record);
        if (ended) {
            record(Step.RESTART);
        }
        Facts.HoldUp holdUp =
                new Facts.HoldUp(lost(now), lifelessPods(pods), waiting(now, ended && leading, unended, isNodeReady));
        Optional<Facts.Failed> failed = ended ? failed(pods) : Optional.empty();
        Facts facts = new Facts(
                attempts.history(), epoch.number(), now.wall(), pods, failed, holdUp, forbidden(pods, holdUp));
        answer = Ladder.decide(facts);
        answer.handOver()
                .filter(reason -> reason.kind() == HandOver.Kind.NO_EPOCH || (exits.isEmpty() && isUnfinished(facts)))
                .ifPresent(reason -> handOver(reason, facts, now));
        exits = exits.filter(open -> epoch.fuse() != Fuse.INTACT && open.update(pods));
        return exits.map(any -> "the commands to exit, so that their controller can act")
                .or(() -> answer.climb()
                        .map(order -> order.step() == Step.NEW_POD
                                ? "the failed pod to be replaced"
                                : "the failed pod to leave its node"));
    }

    /** A hand-over for a failure that this or an earlier leader has begun is over once its cause has exited. */
    private boolean isUnfinished(Facts facts) {
        boolean repeated = answer.handOver()
                .filter(reason -> reason.kind() == HandOver.Kind.NO_PROGRESS)
                .isPresent();
        return facts.failed()
                .filter(failed -> repeated
                        && failed.userLimit() == 0
                        && failed.exitCode() > 0
                        && facts.history().standstill().handOvers() > 0)
                .map(failed -> failed.culprit().stream())
                .orElse(facts.pods().stream())
                .anyMatch(commands::hasRun);
    }

    private void handOver(HandOver reason, Facts facts, Evaluation now) {
        exits = Optional.of(new Exits(reason, facts, commands, now));
        now.events().add(exits.get().event());
        if (reason.kind() != HandOver.Kind.NO_EPOCH) {
            record(Step.HAND_OVER);
        }
        clock = new WaitClock(0);
        recordWait(attempts.history().standstill().handOvers() + 1);
    }

    private Set<Step> forbidden(List<PodFact> pods, Facts.HoldUp holdUp) {
        Set<Step> steps = EnumSet.noneOf(Step.class);
        if (!epoch.spec().remediation().replacesPods() || epoch.phase() == GroupPhase.AWAITING_RESUME) {
            steps.addAll(List.of(Step.NEW_POD, Step.ANOTHER_NODE));
        }
        if ((epoch.phase() != GroupPhase.GATHERING && holdUp.waiting().isEmpty()) || !commands.takeAdvice(pods)) {
            steps.add(Step.HAND_OVER);
        }
        return steps;
    }

    private Optional<Facts.Failed> failed(List<PodFact> pods) {
        return attempts.history()
                .of(epoch.number())
                .filter(entry -> entry.attempt().end() == Attempt.End.FAILED)
                .map(entry -> {
                    Optional<ProgramFailure> failure = incidents.programFailure();
                    Optional<PodFact> culprit = failure.flatMap(its -> pods.stream()
                            .filter(pod -> pod.name().equals(its.podName()))
                            .findFirst());
                    // No leftover of an earlier start kills a process.
                    boolean firstRestart = culprit.filter(pod -> starts.getOrDefault(pod.uid(), 0) == 2)
                                    .isPresent()
                            && failure.filter(ProgramFailure::killed).isEmpty();
                    Optional<Facts.Site> site = attempts.suspect()
                            .filter(pod -> entry.attempt().suspect().isPresent()
                                    && entry.next().equals(Optional.of(Step.RESTART)))
                            .map(pod -> climb.site(pod, epoch.spec().remediation(), cluster, pods));
                    return new Facts.Failed(
                            entry.attempt(),
                            culprit,
                            failure.map(ProgramFailure::exitCode).orElse(0),
                            firstRestart,
                            site,
                            commands.userLimit(pods));
                });
    }

    /** Returns the planner's lost pods as they are now, and records those that have been evicted from live nodes. */
    private Map<PodFact, Removal> lost(Evaluation now) {
        Map<PodFact, Removal> lost = new LinkedHashMap<>();
        results.lost().forEach((uid, removal) -> Optional.ofNullable(now.byUid().get(uid))
                .ifPresent(pod -> lost.put(pod, removal)));
        // Many pods that are lost together must not push all runs out of the history.
        lost.entrySet().stream()
                .filter(one ->
                        one.getValue().isConfirmed() && one.getValue().ground().isOnLiveNode())
                .flatMap(one -> one.getKey().command().deletion().stream()
                        .map(deletion -> Attempt.unanswered(
                                one.getValue().id().epoch(),
                                deletion.deadline().minusSeconds(deletion.graceSeconds()),
                                one.getKey())))
                .limit(History.MAX_ENTRIES / 4)
                .forEach(attempt ->
                        attempts.change(history -> history.with(attempt).with(attempt, Step.NEW_POD)));
        return lost;
    }

    private Map<PodFact, RemovalId> lifelessPods(List<PodFact> pods) {
        Map<PodFact, RemovalId> found = new LinkedHashMap<>();
        lifeless.renewal().filter(any -> epoch.spec().reformsAutomatically()).ifPresent(due -> pods.stream()
                .filter(pod -> due.uids().contains(pod.uid()))
                .forEach(pod ->
                        found.put(pod, new RemovalId(RemovalId.Kind.RENEW, due.epoch(), RemovalId.ALL_RANKS, 1))));
        return found;
    }

    private Optional<Facts.Waiting> waiting(
            Evaluation now, boolean mayRun, List<AwaitedPod> unended, Predicate<String> isNodeReady) {
        List<PodFact> pods = now.pods().selected();
        if (epoch.fuse() == Fuse.INTACT || attemptEpoch != lastAttemptEpoch()) {
            attemptEpoch = lastAttemptEpoch();
            clock = new WaitClock(0);
            recordWait(0);
        }
        wasIntact |= epoch.fuse() == Fuse.INTACT
                && pods.stream().anyMatch(pod -> pod.command().rules().size() > 0);
        boolean runs = mayRun
                && (wasIntact || !attempts.history().equals(History.EMPTY))
                && (epoch.phase() == GroupPhase.GATHERING || epoch.phase() == GroupPhase.FORMING)
                && !results.underWay()
                && epoch.spec().remediation().pauseRequests().isEmpty()
                && pods.stream().anyMatch(commands::waits)
                && commands.takeAdvice(pods);
        List<PodFact> placed = pods.stream()
                .filter(pod -> runs && isNodeReady.test(pod.node()))
                .toList();
        clock.follow(PodUids.uids(pods));
        long seconds = clock.update(
                runs,
                PodUids.uids(
                        placed.stream().filter(pod -> !pod.command().running()).toList()),
                now.nowNanos());
        recordWait(attempts.history().standstill().handOvers());
        if (seconds == 0) {
            return Optional.empty();
        }
        Optional<String> blocker = placed.stream()
                .filter(pod -> epoch.isOutOfReach(pod, now.nowNanos()))
                .map(pod -> pod.name() + " is unreachable on a live node")
                .findFirst()
                .or(() -> unended.stream()
                        .map(pod -> "the command of " + pod.name() + " cannot be killed")
                        .findFirst())
                .or(() ->
                        Optional.of("the members do not reach each other").filter(why -> epoch.fuse() == Fuse.FORMING));
        return Optional.of(new Facts.Waiting(seconds, pods.stream().anyMatch(commands::hasRun), blocker));
    }

    private long lastAttemptEpoch() {
        return attempts.history()
                .runs()
                .findFirst()
                .map(entry -> entry.attempt().epoch())
                .orElse(0L);
    }

    private void record(Step step) {
        attempts.history()
                .of(epoch.number())
                .ifPresent(entry -> attempts.change(history -> history.with(entry.attempt(), step)));
    }

    private void recordWait(int handOvers) {
        attempts.change(history -> history.with(new History.Standstill(
                clock.minutes(), handOvers, history.standstill().renewed())));
    }

    public void epochBegins(Evaluation now) {
        climb = new Climb();
        Map<String, Integer> before = starts;
        starts = now.candidates().stream()
                .collect(Collectors.toMap(
                        PodFact::uid, pod -> commands.hasRun(pod) ? before.getOrDefault(pod.uid(), 2) + 1 : 1));
    }

    /** Returns whether the ladder alone counts the last failure. A supervisor cannot tell that the job got further. */
    public boolean countsBySteps(List<PodFact> pods) {
        return attempts.history()
                        .runs()
                        .limit(1)
                        .anyMatch(last -> last.attempt().run().step().isPresent())
                && commands.takeAdvice(pods)
                && commands.userLimit(pods) == 0;
    }

    /** Adds the order to end, if it is due for this pod. */
    public void advise(PodFact pod, RunAdvice.Builder advice, long nowNanos) {
        exits.ifPresent(open -> open.advise(pod, advice, nowNanos));
    }

    /** Returns whether a hand-over has only restarted the containers, and the program has not got further since. */
    public boolean repeatsInSamePods(Evaluation now) {
        return attempts.history().countInStreak(Step.HAND_OVER) > 0
                && !attempts.getsFurther(now)
                && now.pods().selected().stream()
                        .anyMatch(pod -> pod.containers().restarts() > 0
                                && pod.command().supervised()
                                && !pod.command().rules().recreatesAllPods());
    }
}
