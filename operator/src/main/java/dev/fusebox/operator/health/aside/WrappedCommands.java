package dev.fusebox.operator.health.aside;

import dev.fusebox.operator.health.barrier.AwaitedPod;
import dev.fusebox.operator.health.barrier.CommandBarrier;
import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.ladder.HandOver;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.health.recovery.Exits;
import dev.fusebox.operator.health.recovery.RecoveryTracker;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RunRules;
import dev.fusebox.operator.roster.Unattended;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Keeps a group from making its workload worse off. Commands that can get no epoch {@linkplain StartObstacle run without
 * one}, those that a restart does not help {@linkplain Exits exit}, and any other long wait is a stall. This concerns
 * only commands that a label wraps. Not thread-safe; time is an argument.
 */
public final class WrappedCommands {
    private final CurrentEpoch epoch;
    private final CommandBarrier barrier;
    private final RecoveryTracker recovery;
    private final AgentStates agentStates;
    private final Since obstructed = new Since();
    private final Since waiting = new Since();
    private Optional<StartObstacle> found = Optional.empty();
    private Optional<StartObstacle> lasting = Optional.empty();
    private Optional<Stall> stall = Optional.empty();
    private Map<String, RunAdvice> advice = Map.of();

    public WrappedCommands(
            CurrentEpoch epoch, AgentStates agentStates, CommandBarrier barrier, RecoveryTracker recovery) {
        this.epoch = epoch;
        this.barrier = barrier;
        this.recovery = recovery;
        this.agentStates = agentStates;
    }

    /** Decides, after the group has tried to begin its next epoch. */
    public void update(Evaluation now) {
        List<PodFact> wrapped = now.pods().selected().stream()
                .filter(pod -> pod.command().wrapped().isPresent())
                .toList();
        List<AwaitedPod> unended =
                wrapped.isEmpty() || epoch.phase().hasEpoch() ? List.of() : barrier.unended(now.pods());

        updateObstacle(
                wrapped.isEmpty() || !unended.isEmpty() ? Optional.empty() : StartObstacle.find(wrapped, now, epoch),
                now);
        // A job that has run before also waits if its controller has recreated all pods, and none of them starts.
        boolean holdsNodes = wrapped.stream()
                .anyMatch(pod ->
                        pod.running() || (epoch.number() > 0 && !pod.node().isEmpty()));
        waiting.update(epoch.fuse() != Fuse.INTACT && holdsNodes, now.nowNanos());
        stall = findStall(now);
        boolean endsUnheard = epoch.spec().reformsAutomatically()
                && epoch.spec().remediation().pauseRequests().isEmpty()
                && now.pods().selected().stream()
                                .filter(pod -> pod.command().supervised())
                                .count()
                        == wrapped.size();
        boolean noRankWorks = epoch.fuse() == Fuse.INTACT && wrapped.stream().noneMatch(this::mayRunWatchedRank);
        advice = wrapped.stream().collect(Collectors.toMap(PodFact::uid, pod -> advice(pod, now)
                .setUnheardExitCode(endsUnheard ? Exits.neutralCode(pod) : 0)
                .setUnheardSeconds((int) HandOver.TIMEOUT_SECONDS)
                .setNoRankWorks(
                        noRankWorks && agentStates.hasFinished(pod, epoch.spec().key()))
                .build()));
    }

    private boolean mayRunWatchedRank(PodFact pod) {
        String group = epoch.spec().key();
        return !agentStates.hasFinished(pod, group)
                && agentStates.supervisors(pod.uid()).of(group).noneMatch(SupervisorReport::getNoWatchedRank);
    }

    private void updateObstacle(Optional<StartObstacle> current, Evaluation now) {
        obstructed.update(current.equals(found), now.nowNanos());
        obstructed.update(current.isPresent(), now.nowNanos());
        found = current;
        Optional<StartObstacle> before = lasting;
        lasting = current.filter(obstacle -> obstructed.hasLasted(obstacle.seconds(), now.nowNanos()));
        lasting.filter(obstacle -> before.isEmpty() && obstacle.action() != RunAdvice.Action.WAIT)
                .ifPresent(obstacle -> now.events()
                        .add(new HealthEvent.SteppedAside((obstacle.action() == RunAdvice.Action.EXIT
                                        ? "The waiting commands exit with a failure. "
                                        : "The commands run as without the labels, and are only watched. ")
                                + obstacle.why())));
    }

    private Optional<Stall> findStall(Evaluation now) {
        if (recovery.repeatsInSamePods(now)) {
            return Optional.of(
                    new Stall(
                            Stall.Kind.REPEATED_FAILURE,
                            "The program keeps failing without getting further, and its controller only restarts the containers. Fix the error that kubectl fusebox why shows."));
        }
        return lasting.filter(obstacle -> obstacle.action() == RunAdvice.Action.WAIT)
                .map(obstacle -> new Stall(
                        Stall.Kind.MEMBERS_CANNOT_START,
                        "The commands wait, because they need their ranks from Fusebox. " + obstacle.why()));
    }

    private RunAdvice.Builder advice(PodFact pod, Evaluation now) {
        RunRules rules = pod.command().rules();
        RunAdvice.Builder built = RunAdvice.newBuilder()
                .setEndsAlone(rules.endsAlone())
                .setFailWithRank(epoch.spec().remediation().unattended() == Unattended.ACTIVE)
                .setServes(epoch.spec().groupReadiness())
                .setMayShrink(epoch.spec().minMembers() < rules.size());
        recovery.advise(pod, built, now.nowNanos());
        lasting.ifPresent(obstacle -> built.setAction(obstacle.action())
                .setReason(obstacle.why())
                .setExitCode(Exits.neutralCode(pod))
                .clearExitEpoch());
        return built;
    }

    /** Returns the advice for each wrapped command, by pod UID. */
    public Map<String, RunAdvice> advice() {
        return advice;
    }

    public Optional<Stall> stall() {
        return stall;
    }

    /** Returns the stall of a wait for which no better reason is known. */
    public Optional<Stall> longWait(String awaited, long nowNanos) {
        if (!waiting.hasLasted(HandOver.TIMEOUT_SECONDS, nowNanos)) {
            return Optional.empty();
        }
        return Optional.of(new Stall(
                Stall.Kind.MEMBERS_CANNOT_START,
                "No epoch has formed for ten minutes. The commands keep waiting for " + awaited
                        + ". Check these pods, or delete them."));
    }
}
