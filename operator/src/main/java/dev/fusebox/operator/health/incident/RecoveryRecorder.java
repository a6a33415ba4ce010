package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.epoch.GroupPhase;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.ReportedValues;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.suspicion.OpenFailureCases;
import dev.fusebox.proto.v1.FirstStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records in the {@link Timeline} of a group's newest incident how the job recovers: when the old commands had ended, a
 * pod was repaired, the next epoch began, and the job worked again. Users see these times in the status. This class
 * only observes the recovery, and decides nothing about it.
 *
 * @param cases the members that have been declared failed, and are not yet back or replaced
 */
public record RecoveryRecorder(
        CurrentEpoch epoch, AgentStates agentStates, OpenFailureCases cases, IncidentTracker incidents) {
    /**
     * Records a member's first training step in the current epoch. Returns whether it is the job's first step since the
     * newest incident, and so completes that incident's timeline.
     */
    public boolean firstStepReported(FirstStep first, long nowNanos) {
        Optional<Long> step = ReportedValues.number(first.getStep());
        Optional<OpenIncident> ended = incidents
                .ofThisRun()
                .filter(open -> open.epoch < epoch.number() && open.resumedStep.isEmpty() && step.isPresent());
        ended.ifPresent(incident -> {
            incident.resumedStep = step;
            Optional<Long> at = ReportedValues.before(nowNanos, first.getStep().getAgeMilliseconds());
            at.ifPresent(nanos -> incident.timeline.set(TimelineEvent.FIRST_STEP, nanos));
            incidents.timeLost().work(epoch.number()).stepped(at.orElse(nowNanos));
        });
        return ended.isPresent();
    }

    /** Adds the stages of the recovery that were reached since the last call. */
    public void observe(Evaluation now, RemediationView remediation) {
        // While a new leader of the operator is still learning the epoch's state from the agents, it cannot tell how
        // far the recovery has got.
        if (epoch.phase() != GroupPhase.TAKING_OVER) {
            incidents.ofThisRun().ifPresent(incident -> observe(incident, now, remediation));
        }
        incidents.ofThisRun().filter(open -> open.epoch < epoch.number()).ifPresent(this::addFirstProgress);
    }

    /**
     * For a job that reports no steps, records when its PyTorch processes or its network traffic showed that it works
     * again.
     */
    private void addFirstProgress(OpenIncident incident) {
        TimeLostTracker timeLost = incidents.timeLost();
        timeLost.awaitsProgressSince()
                .flatMap(_ -> timeLost.work(epoch.number()).firstProgressNanos())
                .ifPresent(nanos -> incident.timeline.set(TimelineEvent.FIRST_PROGRESS, nanos));
        // When the operator hears of the job's progress before it hears that the epoch is intact (all members have
        // joined) or that the commands run, those stages are moved back, because they must have come first.
        incident.timeline.noLaterThan(TimelineEvent.INTACT, TimelineEvent.FIRST_PROGRESS);
        incident.timeline.noLaterThan(TimelineEvent.COMMANDS_STARTED, TimelineEvent.FIRST_PROGRESS);
    }

    private void observe(OpenIncident incident, Evaluation now, RemediationView remediation) {
        Timeline timeline = incident.timeline;
        long nowNanos = now.nowNanos();
        boolean later = epoch.number() > incident.epoch;
        boolean intact = later && epoch.fuse() == Fuse.INTACT;
        if (!later) {
            timeline.watch(TimelineEvent.COMMANDS_ENDED, () -> haveCommandsEnded(now), nowNanos);
        }
        if (!timeline.has(TimelineEvent.INTACT)) {
            timeline.watch(TimelineEvent.REPAIRED, () -> isRepaired(incident, remediation), nowNanos);
        }
        observeMarks(incident, now);
        if (epoch.spec().isService()
                && !timeline.has(TimelineEvent.LEFT_SERVICES)
                && !timeline.has(TimelineEvent.WHOLE)) {
            timeline.watch(TimelineEvent.UNREADY, () -> areUnready(incident.failedMembers(), now), nowNanos);
        }
        timeline.watch(TimelineEvent.NEXT_EPOCH, () -> later, nowNanos);
        timeline.watch(TimelineEvent.INTACT, () -> intact, nowNanos);
        // An agent counts a first step only in an intact epoch, so the epoch was intact by then, even if the operator
        // heard of that later.
        timeline.noLaterThan(TimelineEvent.INTACT, TimelineEvent.FIRST_STEP);
        timeline.watch(TimelineEvent.COMMANDS_STARTED, () -> intact && haveCommandsStarted(now), nowNanos);
    }

    /** A live kubelet undoes the mark every ten seconds, so a return counts only until the mark is renewed. */
    private static void observeMarks(OpenIncident incident, Evaluation now) {
        Timeline timeline = incident.timeline;
        List<PodFact> failed = incident.explanation.cause().getSubjectsList().stream()
                .flatMap(uid -> Stream.ofNullable(now.byUid().get(uid)))
                .toList();
        boolean marked = failed.stream().anyMatch(pod -> pod.mark().isPresent());
        timeline.watch(TimelineEvent.LEFT_SERVICES, () -> marked, now.nowNanos());
        if (marked) {
            timeline.remove(TimelineEvent.BACK_IN_SERVICES);
        }
        if (timeline.has(TimelineEvent.LEFT_SERVICES)) {
            boolean back = !marked && !failed.isEmpty() && failed.stream().allMatch(PodFact::isReadyByItself);
            timeline.watch(TimelineEvent.BACK_IN_SERVICES, () -> back, now.nowNanos());
        }
    }

    private static boolean areUnready(List<String> uids, Evaluation now) {
        return !uids.isEmpty()
                && uids.stream()
                        .flatMap(uid -> Stream.ofNullable(now.byUid().get(uid)))
                        .noneMatch(pod -> pod.live() && pod.ready() == ConditionStatus.TRUE);
    }

    private static boolean isRepaired(OpenIncident incident, RemediationView remediation) {
        List<String> pods = incident.explanation.cause().getSubjectsList();
        return remediation.done().stream()
                .filter(done -> done.follows(incident.epoch, pods, incident.at))
                .anyMatch(done -> done.result().equals("Done"));
    }

    /**
     * Returns whether the commands in the surviving pods have ended. Members that are disconnected or have been
     * declared failed are left out, because they may never report the end of their command. When all supervisors have
     * yet to report (their state is EXPECTED), nothing shows an end, so the result is false.
     */
    private boolean haveCommandsEnded(Evaluation now) {
        List<Supervisor> states = supervisors(
                now.candidates().stream().filter(pod -> agentStates.isAttached(pod.uid()) && !cases.isOpen(pod.uid())));
        return !states.contains(Supervisor.RUNNING) && states.stream().anyMatch(state -> state != Supervisor.EXPECTED);
    }

    private boolean haveCommandsStarted(Evaluation now) {
        List<Supervisor> states = supervisors(now.candidates().stream());
        return !states.isEmpty() && states.stream().allMatch(Supervisor.RUNNING::equals);
    }

    /**
     * Returns the state of the supervisor in each of the pods that has one and is a member. When a new leader does not
     * know the members of the failed epoch, all the pods count.
     */
    private List<Supervisor> supervisors(Stream<PodFact> pods) {
        Set<String> members = epoch.members().uids();
        String group = epoch.spec().key();
        return pods.filter(pod -> epoch.isBurntWithoutRoster() || members.contains(pod.uid()))
                .map(pod -> agentStates.supervisors(pod.uid()).state(pod, group))
                .filter(state -> state != Supervisor.NONE)
                .toList();
    }
}
