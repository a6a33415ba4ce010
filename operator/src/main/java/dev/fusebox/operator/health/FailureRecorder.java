package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.PodUids.uids;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.GroupReport;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Records what agents report about failures: the burn, its incident, and the cases. Not thread-safe. */
final class FailureRecorder {
    /** A controller that suspends a job deletes its pods within this time of the burn that the first one causes. */
    private static final long STOP_NANOS = 10_000_000_000L;

    private final CurrentEpoch epoch;
    private final GroupTrackers trackers;

    FailureRecorder(CurrentEpoch epoch, GroupTrackers trackers) {
        this.epoch = epoch;
        this.trackers = trackers;
    }

    /** Burns the fuse at the first report of a burn, and adds later reports to the incident. Returns whether it burnt. */
    boolean recordBurns(Evaluation now) {
        if (epoch.fuse() == Fuse.NONE) {
            return false;
        }
        String group = epoch.spec().key();
        AgentStates agentStates = trackers.agentStates();
        Set<String> reporters = uids(now.candidates());
        reporters.addAll(epoch.members().uids());
        trackers.incidents()
                .addLateReports(
                        group,
                        epoch.number(),
                        reporters,
                        agentStates,
                        now.byUid().values(),
                        now.wall());
        List<GroupReport> burns = BurnReports.of(group, epoch.number(), reporters, agentStates);
        boolean burnsNow = !burns.isEmpty() && epoch.fuse() != Fuse.BURNT;
        if (burnsNow) {
            burn(burns, now);
        }
        // Agents of version 0.1.0 burn an epoch that does not form.
        if (burns.stream().anyMatch(b -> b.getCause().getKind() == Cause.Kind.NOT_FORMED)) {
            trackers.replacements().end();
        }
        return burnsNow;
    }

    /** Collects the evidence on the cause of the newest incident. */
    void weighEvidence(Evaluation now) {
        if (epoch.isBurntWithoutRoster()) {
            // The next epoch may begin in this evaluation, and the verdicts of this one end with it.
            updateCases(now);
        }
        Set<String> members = epoch.members().uids();
        trackers.incidents()
                .weigh(epoch.number(), members, now.byUid(), () -> epoch.suspicions(now.candidates()), now.nowNanos());
        // Under reform Manual the group waits for a person, who needs the incident.
        if (epoch.spec().reformsAutomatically() && now.nowNanos() - epoch.burntNanos() <= STOP_NANOS) {
            trackers.incidents().withdrawIfJobWasStopped(epoch.number());
        }
    }

    /** Opens and closes cases, and returns the suspicions that they rest on. */
    SuspicionAggregator updateCases(Evaluation now) {
        SuspicionAggregator suspicions = epoch.suspicions(now.candidates());
        trackers.barrier().suspected(suspicions.all(), now.nowNanos());
        OpenFailureCases cases = trackers.cases();
        cases.discredit(epoch.number(), suspicions.discredited());
        List<HealthEvent> events =
                cases.update(epoch.number(), suspicions.all(), recovered(), now.byUid(), now.nowNanos(), now.wall());
        now.events().addAll(events);
        return suspicions;
    }

    /**
     * Finds the survivors of a burn that the fate replaces. A burn by a member that completed its work restarts none.
     *
     * @param abandoned pods that will not be replaced, because of a dry run or an exhausted budget
     */
    void updateReplacements(Evaluation now, Set<String> abandoned) {
        PodReplacements replacements = trackers.replacements();
        if (epoch.fuse() != Fuse.BURNT) {
            replacements.end();
            return;
        }
        if (trackers.incidents().causedByCompletion(epoch.number(), now.byUid())) {
            epoch.members().spare();
            replacements.end();
            return;
        }
        Instant since =
                trackers.incidents().of(epoch.number()).map(Incident::at).orElse(now.wall());
        List<PodFact> survivors = now.candidates().stream()
                .filter(pod -> !trackers.cases().isOpen(pod.uid()))
                .toList();
        replacements.update(
                epoch.spec(), epoch.number(), survivors, abandoned, trackers.agentStates(), now.nowNanos(), since);
    }

    private void burn(List<GroupReport> burns, Evaluation now) {
        epoch.burn(now.nowNanos());
        trackers.replacements().begin(now.nowNanos());
        trackers.barrier().burnt(now.nowNanos());
        trackers.incidents().add(epoch.number(), burns, now.byUid().values(), now.wall());
        trackers.timeLost().burnt(epoch.number(), epoch.size(now.candidates()), now.nowNanos(), now.wall());
    }

    /** Returns the members that take part in the intact group. */
    private Set<String> recovered() {
        EpochReports reports = epoch.reports();
        return epoch.fuse() == Fuse.INTACT
                ? uids(epoch.members().uids(), uid -> reports.isPresent(uid) && reports.isIntact(uid))
                : Set.of();
    }
}
