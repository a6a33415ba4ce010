package dev.fusebox.operator.health.aside;

import dev.fusebox.operator.health.barrier.AwaitedPod;
import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.epoch.GroupPhase;
import dev.fusebox.operator.health.incident.ProgramFailure;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the reason for a hand-over after a burn, and keeps it until the next epoch. Not thread-safe; time is an argument. */
final class HandOverTracker {
    /** NCCL's default timeout, after which the job would have failed without Fusebox. */
    static final long LONGEST_WAIT_SECONDS = 600;

    /** A controller judges the first failure that it sees, so a fatal exit code gets this lead. */
    private static final long LEAD_SECONDS = 30;

    private final CurrentEpoch epoch;
    private final AgentStates agentStates;
    private final FailureStreak streak = new FailureStreak();
    private final Since blocked = new Since();
    private final Since decided = new Since();
    private Optional<HandOver> reason = Optional.empty();

    /** By UID, the restart counts of the pods that were told to exit for a repeated failure. */
    private Map<String, Integer> repeating = Map.of();

    HandOverTracker(CurrentEpoch epoch, AgentStates agentStates) {
        this.epoch = epoch;
        this.agentStates = agentStates;
    }

    /** Weighs the failure, which late reports may revise until all commands have ended. Returns whether no epoch may begin. */
    boolean weigh(Optional<ProgramFailure> failure, Evaluation now) {
        if (epoch.fuse() == Fuse.FORMING) {
            streak.stillForms(now.nowNanos());
        }
        streak.update(failure, epoch.fuse() == Fuse.BURNT ? epoch.burntNanos() : now.nowNanos());
        List<PodFact> selected = now.pods().selected();
        boolean applies = applies(selected);
        if (!decided.hasLasted(0, now.nowNanos())) {
            reason = failure.filter(known -> applies)
                    .flatMap(known -> HandOver.after(known, streak, userLimit(selected), selected));
        }
        return applies && reason.isPresent();
    }

    /**
     * Makes the reason final once all commands have saved.
     *
     * @param unended the pods whose commands may still run
     * @param mayEndWait false while the group is paused, or a repair is under way
     */
    void decide(List<AwaitedPod> unended, Predicate<String> isNodeReady, boolean mayEndWait, Evaluation now) {
        long nowNanos = now.nowNanos();
        List<PodFact> selected = now.pods().selected();
        boolean open = applies(selected) && !decided.hasLasted(0, nowNanos);
        Optional<String> blocker = open ? blocker(unended, isNodeReady, now) : Optional.empty();
        blocked.update(blocker.isPresent() && mayEndWait, nowNanos);
        if (!open || !unended.stream().allMatch(AwaitedPod::outlivesItsKill)) {
            return;
        }
        reason = reason.or(() -> blocker.filter(why -> blocked.hasLasted(LONGEST_WAIT_SECONDS, nowNanos))
                .map(why -> new HandOver(
                        HandOver.Kind.NO_EPOCH,
                        "No epoch could begin for ten minutes, because " + why + ".",
                        Optional.empty())));
        reason.ifPresent(found -> {
            decided.update(true, nowNanos);
            now.events()
                    .add(new HealthEvent.SteppedAside(found.why()
                            + " The commands exit with a failure, and their controller decides what follows."));
            if (found.kind() == HandOver.Kind.NO_PROGRESS && !repeatsInSamePods(selected)) {
                repeating = selected.stream()
                        .filter(pod -> !pod.command().rules().recreatesAllPods())
                        .collect(Collectors.toMap(
                                PodFact::uid, pod -> pod.containers().restarts()));
            }
        });
    }

    private Optional<String> blocker(List<AwaitedPod> unended, Predicate<String> isNodeReady, Evaluation now) {
        return now.pods().selected().stream()
                .filter(pod -> isNodeReady.test(pod.node()) && epoch.isOutOfReach(pod, now.nowNanos()))
                .map(pod -> pod.name() + " is unreachable on a live node")
                .findFirst()
                .or(() -> unended.stream()
                        .map(pod -> "the command of " + pod.name() + " cannot be killed")
                        .findFirst());
    }

    /** Adds the order to exit, if it is due for this pod. */
    void advise(PodFact pod, RunAdvice.Builder advice, long nowNanos) {
        reason.filter(found -> hasRun(pod))
                .filter(found -> decided.hasLasted(
                        found.kind() == HandOver.Kind.FATAL_CODE && !found.isCausedBy(pod) ? LEAD_SECONDS : 0,
                        nowNanos))
                .ifPresent(found -> advice.setAction(found.action(pod))
                        .setExitCode(found.exitCode(pod))
                        .setExitEpoch(epoch.number())
                        .setReason(found.why()));
    }

    /** Returns whether the controller has only restarted the containers, and the program has not got further since. */
    boolean repeatsInSamePods(List<PodFact> selected) {
        if (streak.outlastsLastFailure() && epoch.fuse() == Fuse.INTACT) {
            repeating = Map.of();
        }
        return selected.stream()
                .anyMatch(pod -> pod.containers().restarts() > repeating.getOrDefault(pod.uid(), Integer.MAX_VALUE));
    }

    void epochBegins(Evaluation now) {
        reason = Optional.empty();
        decided.update(false, now.nowNanos());
        streak.epochBegins(
                now.candidates().stream().collect(Collectors.toMap(PodFact::uid, this::hasRun)), now.nowNanos());
    }

    /** A hand-written command, or one of an earlier release, would keep waiting for the members that have exited. */
    private boolean applies(List<PodFact> selected) {
        return epoch.phase() == GroupPhase.GATHERING
                && selected.stream().anyMatch(this::hasRun)
                && selected.stream()
                        .filter(pod -> pod.command().supervised())
                        .allMatch(pod -> pod.command().wrapped().isPresent()
                                && (agentStates.takesAdvice(pod.uid()) || !agentStates.isAttached(pod.uid())));
    }

    private boolean hasRun(PodFact pod) {
        return pod.command().wrapped().isPresent()
                && agentStates.takesAdvice(pod.uid())
                && reports(pod)
                        .anyMatch(report -> report.getEpoch() > 0
                                && report.getEpoch() <= epoch.number()
                                && report.getState() != SupervisorReport.State.ENDED);
    }

    private int userLimit(List<PodFact> selected) {
        return selected.stream()
                .flatMap(this::reports)
                .mapToInt(SupervisorReport::getFailureLimit)
                .max()
                .orElse(0);
    }

    private Stream<SupervisorReport> reports(PodFact pod) {
        return agentStates.supervisors(pod.uid()).of(epoch.spec().key());
    }
}
