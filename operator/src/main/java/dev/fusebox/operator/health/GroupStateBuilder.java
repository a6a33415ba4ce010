package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.model.PodUids.uids;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.IgnoredSettings;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.epoch.EpochMembers;
import dev.fusebox.operator.health.epoch.EpochReports;
import dev.fusebox.operator.health.epoch.GroupPhase;
import dev.fusebox.operator.health.epoch.WaitReason;
import dev.fusebox.operator.health.incident.IncidentTracker;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.job.tracking.RecoveryTracker;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.health.model.Stalls.Source;
import dev.fusebox.operator.health.service.AvailabilityTracker;
import dev.fusebox.operator.health.suspicion.MissingMember;
import dev.fusebox.operator.health.suspicion.OpenFailureCases;
import dev.fusebox.operator.health.suspicion.SuspicionAggregator;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * Assembles the {@link GroupState} at the end of each evaluation of a FailureGroup, from the parts of the
 * {@link GroupController} that each know one aspect: the current epoch, the cases, the incidents, and the job's
 * recovery. The status is written from the result, and repairs of pods and nodes are decided by it.
 *
 * <p>Building also advances the trackers of what the group waits for, of pods that are starting, unschedulable or not
 * replaced, and of the time that failures have cost. So it is done once for each evaluation. Not thread-safe.
 */
final class GroupStateBuilder {
    private final CurrentEpoch epoch;
    private final WaitReason waiting;
    private final OpenFailureCases cases;
    private final IncidentTracker incidents;
    private final RecoveryTracker recovery;

    private final AvailabilityTracker availability;
    private final UnreplacedPods unreplacedPods = new UnreplacedPods();
    private final UnschedulablePods unschedulablePods = new UnschedulablePods();

    GroupStateBuilder(
            CurrentEpoch epoch,
            WaitReason waiting,
            OpenFailureCases cases,
            IncidentTracker incidents,
            RecoveryTracker recovery,
            AvailabilityTracker availability) {
        this.availability = availability;
        this.recovery = recovery;
        this.epoch = epoch;
        this.waiting = waiting;
        this.cases = cases;
        this.incidents = incidents;
    }

    /**
     * Updates the trackers, and returns the group's state. The components {@code progress}, {@code protection},
     * {@code fence} and {@code attempts} are placeholders, because other classes know them and fill them in.
     *
     * @param suspicions the agents' combined reports about members that do not answer or have failed
     * @param remediation what the repair planner has decided and done, under the policy that the spec asks for
     * @param nodes the state of each node, by name
     */
    GroupState build(
            Evaluation now,
            SuspicionAggregator suspicions,
            RemediationView remediation,
            WorkloadState workload,
            Function<String, NodeState> nodes,
            List<IgnoredSettings> ignored) {
        GroupSpec spec = epoch.spec();
        EpochReports reports = epoch.reports();
        // A terminating pod stays in the epoch while its command saves its work. It is leaving all the same, so the
        // status does not show it as a member.
        List<String> members = epoch.members().uids().stream()
                .filter(uid -> !epoch.ended().isSaving(uid))
                .toList();
        List<MissingMember> missing = reports.missing(members, suspicions.missing());
        updateWait(now, missing);
        List<PodFact> selected = waiting.diagnosed(now.pods().selected(), epoch.fuse(), reports);
        boolean interrupted = incidents.timeLost().isInterrupted();
        List<PodFact> unreplaced = unreplacedPods.update(now.pods(), spec, epoch.fuse(), interrupted, workload);
        Optional<RemediationView.Stall> unschedulable =
                unschedulablePods.update(selected, now.pods().minMembers(), interrupted, now.nowNanos());
        List<String> present = members.stream().filter(reports::isPresent).toList();
        // A member counts as well only if it is present in an epoch that runs without a failure, and has no case.
        Set<String> well = uids(present, uid -> epoch.fuse() == Fuse.INTACT && !cases.isOpen(uid));
        Availability memberAvailability = availability.update(
                now,
                spec,
                well,
                incidents.describe(),
                unreplaced,
                node -> nodes.apply(node).isSilent());
        // While a new leader of the operator learns the epoch's state, it cannot tell whether the group is whole.
        if (epoch.phase() != GroupPhase.TAKING_OVER) {
            incidents.observeMembers(isWhole(well, memberAvailability, now), now.nowNanos());
        }
        return new GroupState(
                spec.key(),
                spec.generation(),
                epoch.number(),
                epoch.fuse(),
                now.pods().minMembers(),
                selected,
                members,
                present,
                countAttached(selected),
                missing,
                suspicions.all(),
                blindLinks(suspicions, selected, now),
                incidents.describe(),
                cases.open(),
                survivorsToReplace(),
                epoch.fuse() == Fuse.INTACT ? "" : waiting.what(),
                remediation.under(remediation.policy(), stalls(unschedulable, memberAvailability, now)),
                now.pods().failedToStart(spec),
                unreplaced,
                updateTimeLost(now, unreplaced),
                ProgressReport.getDefaultInstance(),
                Protection.UNKNOWN,
                Optional.empty(),
                Attempts.EMPTY,
                memberAvailability,
                spec.type(),
                ignored,
                Pace.UNKNOWN);
    }

    private static boolean isWhole(Set<String> well, Availability availability, Evaluation now) {
        int wanted =
                Math.max(now.pods().selected().size(), availability.wanted().orElse(1));
        return well.size() >= wanted && availability.startups().isEmpty() && !availability.afterFailure();
    }

    private Map<String, List<String>> blindLinks(SuspicionAggregator suspicions, List<PodFact> pods, Evaluation now) {
        if (!epoch.isPairWithBrokenLink(pods, now.nowNanos())) {
            Map<String, List<String>> links = new TreeMap<>(suspicions.blindLinks());
            links.putAll(epoch.cutFromPeers(pods, now.nowNanos()));
            return links;
        }
        String first = pods.getFirst().uid();
        String second = pods.getLast().uid();
        return Map.of(first, List.of(second), second, List.of(first));
    }

    /**
     * Collects the reasons why the group needs a person, of which the condition Stalled shows one. One reason is that
     * the workload creates no further pod until an existing one is Ready. That is ignored while a member's application
     * is still starting, because a start has a time limit of its own.
     */
    private Stalls stalls(
            Optional<RemediationView.Stall> unschedulable, Availability memberAvailability, Evaluation now) {
        return recovery.stalls(now, waiting.what())
                .with(Source.GIVEN_UP, incidents::givenUp)
                .with(Source.UNSCHEDULABLE_PODS, () -> unschedulable)
                .with(Source.HELD_UP_PODS, () -> waiting.stall().filter(_ -> !memberAvailability.hasStartingMember()))
                .with(Source.LONG_START, () -> availability.stall(now.nowNanos()));
    }

    /**
     * Notes which of the members with which a new epoch began have yet to join it, and emits an event when the group
     * has waited for longer than {@code startupGraceSeconds}.
     */
    private void updateWait(Evaluation now, List<MissingMember> missing) {
        if (epoch.phase() == GroupPhase.FORMING) {
            EpochReports reports = epoch.reports();
            EpochMembers members = epoch.members();
            Set<String> silent =
                    uids(members.firstMembers(), uid -> reports.of(uid).isEmpty());
            waiting.onFirstMembers(
                    reports,
                    now.pods().selected(),
                    silent,
                    missing,
                    members.uids().size(),
                    now.nowNanos());
        }
        long graceNanos = epoch.spec().detection().getStartupGraceSeconds() * 1_000_000_000L;
        waiting.event(graceNanos, now.nowNanos()).ifPresent(now.events()::add);
    }

    /**
     * Updates the time lost. When an epoch ended because a member completed its work, or the whole job was suspended or
     * deleted, nothing failed, so no time counts.
     */
    private TimeLost updateTimeLost(Evaluation now, List<PodFact> unreplaced) {
        // When no pod is left to run, the terminating pods give the job's size, because a controller that restarts the
        // whole job creates no pod until the last one has gone.
        int size = epoch.size(now.pods().isIdle() ? unreplaced : now.pods().selected());
        LongPredicate noFailure =
                burnt -> incidents.causedByCompletion(burnt, now.byUid()) || incidents.isWithdrawn(burnt);
        return incidents.timeLost().update(epoch.life(), size, noFailure, now);
    }

    private int countAttached(List<PodFact> pods) {
        return (int) pods.stream()
                .filter(pod -> epoch.reports().agentStates().isAttached(pod.uid()))
                .count();
    }

    /**
     * Returns the surviving members that are replaced after another member's failure, under {@code fate: RestartPods}.
     * When one of them has failed itself since, it is left out, because it has a case of its own.
     */
    private List<Case> survivorsToReplace() {
        return epoch.replacements().due().stream()
                .filter(due -> !cases.isOpen(due.uid()))
                .toList();
    }
}
