package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.epoch.GroupPhase;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.ReportedValues;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.suspicion.OpenFailureCases;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.FirstStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Adds the stages of the recovery to a group's newest incident, until its job works again. */
public record RecoveryRecorder(
        CurrentEpoch epoch, AgentStates agentStates, OpenFailureCases cases, IncidentTracker incidents) {
    /** Records a member's first step in the current epoch. Returns whether it ends the newest incident. */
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

    /** Adds the stages that were reached since the last call. */
    public void observe(Evaluation now, RemediationView remediation) {
        if (epoch.phase() != GroupPhase.TAKING_OVER) {
            incidents.ofThisRun().ifPresent(incident -> observe(incident, now, remediation));
        }
        incidents.ofThisRun().filter(open -> open.epoch < epoch.number()).ifPresent(this::addFirstProgress);
    }

    private void addFirstProgress(OpenIncident incident) {
        TimeLostTracker timeLost = incidents.timeLost();
        timeLost.awaitsProgressSince()
                .flatMap(unused -> timeLost.work(epoch.number()).firstProgressNanos())
                .ifPresent(nanos -> incident.timeline.set(TimelineEvent.FIRST_PROGRESS, nanos));
        // The operator may hear of these stages after the work that follows them.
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
        timeline.watch(TimelineEvent.NEXT_EPOCH, () -> later, nowNanos);
        timeline.watch(TimelineEvent.INTACT, () -> intact, nowNanos);
        // An agent counts a first step only in an intact epoch, of which the operator may hear later.
        timeline.noLaterThan(TimelineEvent.INTACT, TimelineEvent.FIRST_STEP);
        timeline.watch(TimelineEvent.COMMANDS_STARTED, () -> intact && haveCommandsStarted(now), nowNanos);
    }

    private static boolean isRepaired(OpenIncident incident, RemediationView remediation) {
        List<String> pods = incident.explanation.cause().getSubjectsList();
        return remediation.done().stream()
                .filter(done -> done.follows(incident.epoch, pods, incident.at))
                .anyMatch(done -> done.result().equals("Done"));
    }

    /** A lost member cannot report the end of its command, so only those count that have not been declared failed. */
    private boolean haveCommandsEnded(Evaluation now) {
        List<Supervisor> states = supervisors(
                now.candidates().stream().filter(pod -> agentStates.isAttached(pod.uid()) && !cases.isOpen(pod.uid())));
        return !states.contains(Supervisor.RUNNING) && states.stream().anyMatch(state -> state != Supervisor.EXPECTED);
    }

    private boolean haveCommandsStarted(Evaluation now) {
        List<Supervisor> states = supervisors(now.candidates().stream());
        return !states.isEmpty() && states.stream().allMatch(Supervisor.RUNNING::equals);
    }

    private List<Supervisor> supervisors(Stream<PodFact> pods) {
        Set<String> members = epoch.members().uids();
        String group = epoch.spec().key();
        return pods.filter(pod -> epoch.isBurntWithoutRoster() || members.contains(pod.uid()))
                .map(pod -> agentStates.supervisors(pod.uid()).state(pod, group))
                .filter(state -> state != Supervisor.NONE)
                .toList();
    }
}
