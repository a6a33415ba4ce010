package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.FirstStep;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows a group's newest incident until its job works again. An incident that was stored without details gets none,
 * because this leader has not seen it happen. Not thread-safe; time is an argument.
 */
final class TimelineRecorder {
    private final CurrentEpoch epoch;
    private final GroupTrackers trackers;
    private long newestEpoch;
    private Optional<IncidentObservations> newest;
    private Optional<ReportedHang> hang = Optional.empty();

    private record ReportedHang(long epoch, long progressNanos, long reportedNanos) {}

    TimelineRecorder(CurrentEpoch epoch, GroupTrackers trackers, long nowNanos) {
        this.epoch = epoch;
        this.trackers = trackers;
        Optional<Incident> stored = trackers.incidents().all(false).stream().findFirst();
        newestEpoch = stored.map(Incident::epoch).orElse(0L);
        newest = stored.filter(incident -> incident.details().isPresent())
                .map(incident -> new IncidentObservations(incident, nowNanos));
    }

    /** Remembers when a hang began and was reported, in case it burns the fuse. */
    void progressReported(ProgressReport report, long nowNanos) {
        long number = report.getGroupEpoch().getEpoch();
        if (report.getHangMilliseconds() > 0) {
            hang = hang.filter(known -> known.epoch() == number)
                    .or(() -> ReportedValues.before(nowNanos, report.getHangMilliseconds())
                            .map(progressNanos -> new ReportedHang(number, progressNanos, nowNanos)));
        } else if (report.getState() == ProgressReport.State.PROGRESSING
                || report.getState() == ProgressReport.State.LEARNING) {
            hang = Optional.empty();
        }
    }

    /** Records a member's first step in the current epoch. Returns whether it ends the newest incident. */
    boolean firstStepReported(FirstStep first, long nowNanos) {
        if (newest.isEmpty()
                || epoch.number() <= newestEpoch
                || trackers.incidents().isRunOver()) {
            return false;
        }
        boolean ends = newest.get().addFirstStep(first.getStep(), nowNanos);
        if (ends) {
            trackers.timeLost().stepped(epoch.number(), first.getStep().getNumber(), nowNanos);
        }
        return ends;
    }

    /** Adds what is known of the failure. */
    void observeFailure(Evaluation now) {
        for (Incident incident : trackers.incidents().all(false)) {
            if (incident.epoch() == newestEpoch) {
                newest.ifPresent(observations -> addReports(observations, incident, now));
            } else {
                begin(incident, now);
            }
        }
    }

    private void begin(Incident incident, Evaluation now) {
        IncidentObservations observations = new IncidentObservations(incident, now.nowNanos());
        newestEpoch = incident.epoch();
        newest = Optional.of(observations);
        addReports(observations, incident, now);
        observations.timeline().await(TimelineEvent.COMMANDS_ENDED);
        Stream.of(TimelineEvent.LAST_PROGRESS, TimelineEvent.LAST_HEARD)
                .flatMap(event -> observations.timeline().offsetMillis(event).stream())
                .forEach(millis ->
                        trackers.timeLost().beganBy(incident.epoch(), now.wall().plusMillis(millis)));
    }

    private void addReports(IncidentObservations observations, Incident incident, Evaluation now) {
        Timeline timeline = observations.timeline();
        observations.followSubjects(incident);
        if (observations.needsBurns()) {
            observations.addBurns(burns(now.byUid().keySet()));
        }
        if (epoch.number() == newestEpoch && incident.cause().contains(EpochEvidence.DECLARED_FAILED)) {
            for (String uid : now.byUid().keySet()) {
                trackers.agentStates()
                        .members(uid, epoch.groupEpoch())
                        .forEach(report -> observations.addVerdict(uid, report));
            }
        }
        boolean isolated = burns(incident.subjects()).entrySet().stream()
                .anyMatch(burn -> burn.getValue().isByIsolationOf(burn.getKey()));
        IncidentTracker incidents = trackers.incidents();
        observations.explain(incident, incidents.membersOf(incident, now.byUid()), incidents.failedCommand(), isolated);
        hang.filter(known -> known.epoch() == newestEpoch && observations.isHang())
                .ifPresent(known -> {
                    timeline.set(TimelineEvent.LAST_PROGRESS, known.progressNanos());
                    timeline.set(TimelineEvent.HANG_REPORTED, known.reportedNanos());
                });
    }

    private Map<String, ReceivedBurn> burns(Iterable<String> uids) {
        GroupEpoch burnt = epoch.groupEpoch().toBuilder().setEpoch(newestEpoch).build();
        Map<String, ReceivedBurn> burns = new HashMap<>();
        uids.forEach(uid -> trackers.agentStates().receivedBurn(uid, burnt).ifPresent(burn -> burns.put(uid, burn)));
        return burns;
    }

    /** Adds the stages of the recovery that were reached since the last call. */
    void observeRecovery(Evaluation now, RemediationView remediation) {
        if (newest.isEmpty()
                || trackers.incidents().isRunOver()
                || !trackers.takeover().isDone()) {
            return;
        }
        Timeline timeline = newest.get().timeline();
        long nowNanos = now.nowNanos();
        boolean later = epoch.number() > newestEpoch;
        boolean intact = later && epoch.fuse() == Fuse.INTACT;
        if (!later) {
            timeline.watch(TimelineEvent.COMMANDS_ENDED, () -> haveCommandsEnded(now), nowNanos);
        }
        if (!timeline.has(TimelineEvent.INTACT)) {
            timeline.watch(TimelineEvent.REPAIRED, () -> isRepaired(remediation), nowNanos);
        }
        timeline.watch(TimelineEvent.NEXT_EPOCH, () -> later, nowNanos);
        timeline.watch(TimelineEvent.INTACT, () -> intact, nowNanos);
        // An agent counts a first step only in an intact epoch, of which the operator may hear later.
        timeline.noLaterThan(TimelineEvent.INTACT, TimelineEvent.FIRST_STEP);
        timeline.watch(TimelineEvent.COMMANDS_STARTED, () -> intact && haveCommandsStarted(now), nowNanos);
    }

    private boolean isRepaired(RemediationView remediation) {
        return remediation.done().stream()
                .anyMatch(done -> done.epoch() == newestEpoch && done.result().equals("Done"));
    }

    /** A lost member cannot report the end of its command, so only those count that have not been declared failed. */
    private boolean haveCommandsEnded(Evaluation now) {
        List<Supervisor> states = supervisors(now.candidates().stream()
                .filter(pod -> trackers.agentStates().isAttached(pod.uid())
                        && !trackers.cases().isOpen(pod.uid())));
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
                .map(pod -> trackers.agentStates().supervisors(pod.uid()).state(pod, group))
                .filter(state -> state != Supervisor.NONE)
                .toList();
    }

    /** Returns the newest incident with its details. */
    Incident describe(Incident incident) {
        return newest.map(observations -> incident.with(observations.details())).orElse(incident);
    }
}
