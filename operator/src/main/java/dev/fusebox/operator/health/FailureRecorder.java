package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.model.PodUids.uids;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.epoch.EpochReports;
import dev.fusebox.operator.health.epoch.PodReplacements;
import dev.fusebox.operator.health.incident.IncidentTracker;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.suspicion.OpenFailureCases;
import dev.fusebox.operator.health.suspicion.SuspicionAggregator;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.GroupReport;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * Turns the failures that a group's agents report into the operator's own records. The agents detect a failure and burn
 * the fuse by themselves. This class follows their reports, and lists each failed member as a case. When the group's
 * spec has {@code fate: RestartPods}, it also marks the surviving pods for replacement.
 *
 * @param epoch the group's current epoch, which is marked as burnt
 * @param cases the list of failed members, from which repairs are decided
 * @param incidents the status's record of each burn and its cause
 */
record FailureRecorder(CurrentEpoch epoch, OpenFailureCases cases, IncidentTracker incidents) {
    /**
     * Marks the epoch as burnt at the first report of a burn, and adds later reports to its incident. Returns true if
     * this call burnt the epoch.
     */
    boolean recordBurns(Evaluation now) {
        if (epoch.fuse() == Fuse.NONE) {
            return false;
        }
        List<GroupReport> burns = incidents.recordBurns(now);
        boolean burnsNow = !burns.isEmpty() && epoch.fuse() != Fuse.BURNT;
        if (burnsNow) {
            epoch.burn(now.nowNanos());
        }
        // When an agent is told that an epoch is over which has not formed, it burns its fuse too. No pod is replaced
        // then, because the group never ran with all its members connected.
        if (burns.stream().anyMatch(b -> b.getCause().getKind() == Cause.Kind.NOT_FORMED)) {
            epoch.replacements().end();
        }
        return burnsNow;
    }

    /**
     * Brings the list of failed members up to date, and returns the agents' combined reports on which it rests. A
     * member is taken off the list when the agents that reported it turn out to have been cut off themselves.
     */
    SuspicionAggregator updateCases(Evaluation now) {
        SuspicionAggregator suspicions = epoch.suspicions(now.candidates());

        cases.discredit(epoch.number(), suspicions.discredited());
        List<HealthEvent> events =
                cases.update(epoch.number(), suspicions.all(), recovered(), now.byUid(), now.nowNanos(), now.wall());
        now.events().addAll(events);
        return suspicions;
    }

    /**
     * Finds the surviving pods that {@code fate: RestartPods} replaces after a burn. An agent can mistake the exit of
     * an application that has completed its work for a crash. When that caused the burn, nothing has failed, so no pod
     * is replaced or restarted.
     *
     * @param abandoned pods that will not be replaced, because repairs are in dry-run mode, or the group has used up
     *     its allowed number of them
     */
    void updateReplacements(Evaluation now, Set<String> abandoned) {
        PodReplacements replacements = epoch.replacements();
        if (epoch.fuse() != Fuse.BURNT) {
            replacements.end();
            return;
        }
        if (incidents.causedByCompletion(epoch.number(), now.byUid())) {
            epoch.members().spare();
            replacements.end();
            return;
        }
        Instant since = incidents.recordedAt(epoch.number()).orElse(now.wall());
        List<PodFact> survivors = now.candidates().stream()
                .filter(pod -> !cases.isOpen(pod.uid()))
                .toList();
        replacements.update(
                epoch.spec(),
                epoch.number(),
                survivors,
                abandoned,
                epoch.reports().agentStates(),
                now.nowNanos(),
                since);
    }

    /** Returns the members that run normally in an epoch without a failure, so that their cases can be closed. */
    private Set<String> recovered() {
        EpochReports reports = epoch.reports();
        return epoch.fuse() == Fuse.INTACT
                ? uids(epoch.members().uids(), uid -> reports.isPresent(uid) && reports.isIntact(uid))
                : Set.of();
    }
}
