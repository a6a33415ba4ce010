package dev.fusebox.operator.health;

import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.IgnoredSettings;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.operator.health.suspicion.MissingMember;
import dev.fusebox.operator.health.suspicion.Suspicion;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An immutable snapshot of one FailureGroup, which its {@link GroupController} makes at the end of each evaluation. The
 * group's status, conditions and events are written from it, and the repair planner decides by it which pods to evict
 * and which nodes to cordon.
 *
 * @param key the group's {@code namespace/name}
 * @param generation the generation of the spec that was evaluated
 * @param epoch the number of the current epoch; 0 before the first
 * @param fuse whether that epoch is forming, intact or burnt; none before the first, or if the operator has given it up
 * @param minMembers how many members an epoch needs
 * @param selected the live pods that the selector matches
 * @param roster the pod UIDs of the current epoch's members
 * @param present the UIDs of those members whose agents are connected to the operator, are in this epoch, and report no
 *     failed application
 * @param reporting the number of selected pods whose agents are connected to the operator
 * @param missing the members that never answered their peers within {@code startupGraceSeconds}
 * @param suspicions the agents' combined reports about each member that seems to have failed, ordered by pod UID
 * @param blindLinks by a member's UID, the UIDs of the members that watch it and cannot reach it
 * @param incidents the records of burns, newest first
 * @param cases the failed members that are not yet back, replaced or gone, ordered by pod UID
 * @param replacements the members that survived a burn and that {@code fate: RestartPods} replaces all the same, each
 *     in the form of a case
 * @param waitingFor why no epoch is intact, for users; empty if one is
 * @param remediation the repairs that are planned, blocked or done, and why the group needs a person, if it does
 * @param failedToStart the matching pods that have ended because their command needs an agent that they lack
 * @param unreplaced the terminating pods that the group needs, and for which their controller has created no
 *     replacement
 * @param timeLost how much time failures have cost the job
 * @param progress whether the application makes progress; an empty report if that is unknown
 * @param protection the forecast of what Fusebox would do after each kind of fault
 * @param fence which pods may run the job's command, and for how long, so that the operator's next leader starts no
 *     second copy of the job beside them
 * @param attempts the job's latest epochs and how each ended, from which the rules for recovery count repeated failures
 * @param availability the members whose applications are still starting, and how many pods the group lacks since a
 *     failure
 * @param type empty until the group has had a pod
 * @param ignored the settings of the spec that have no effect in this group
 * @param pace how fast the job works, beside its own past
 */
public record GroupState(
        String key,
        long generation,
        long epoch,
        Fuse fuse,
        int minMembers,
        List<PodFact> selected,
        List<String> roster,
        List<String> present,
        int reporting,
        List<MissingMember> missing,
        List<Suspicion> suspicions,
        Map<String, List<String>> blindLinks,
        List<Incident> incidents,
        List<Case> cases,
        List<Case> replacements,
        String waitingFor,
        RemediationView remediation,
        List<PodFact> failedToStart,
        List<PodFact> unreplaced,
        TimeLost timeLost,
        ProgressReport progress,
        Protection protection,
        Optional<StoredFence> fence,
        Attempts attempts,
        Availability availability,
        Optional<GroupType> type,
        List<IgnoredSettings> ignored,
        Pace pace) {

    /** Returns a copy with the given report about the application's progress. */
    public GroupState with(ProgressReport known) {
        return with(known, protection, fence, attempts, pace);
    }

    /** Returns a copy with the given forecast of what Fusebox would do after each kind of fault. */
    public GroupState with(Protection forecast) {
        return with(progress, forecast, fence, attempts, pace);
    }

    /** Returns a copy with the given pace. */
    public GroupState with(Pace measured) {
        return with(progress, protection, fence, attempts, measured);
    }

    /** Returns a copy with the two records that the status stores for the operator's next leader. */
    GroupState forNextLeader(Optional<StoredFence> toStore, Attempts attempts) {
        return with(progress, protection, toStore, attempts, pace);
    }

    private GroupState with(
            ProgressReport known, Protection forecast, Optional<StoredFence> toStore, Attempts attempts, Pace pace) {
        return new GroupState(
                key,
                generation,
                epoch,
                fuse,
                minMembers,
                selected,
                roster,
                present,
                reporting,
                missing,
                suspicions,
                blindLinks,
                incidents,
                cases,
                replacements,
                waitingFor,
                remediation,
                failedToStart,
                unreplaced,
                timeLost,
                known,
                forecast,
                toStore,
                attempts,
                availability,
                type,
                ignored,
                pace);
    }

    /** Returns all cases that may need a repair: open cases first, then replacements. */
    public List<Case> toJudge() {
        return replacements.isEmpty()
                ? cases
                : Stream.concat(cases.stream(), replacements.stream()).toList();
    }

    /**
     * Returns the pods in which no agent runs. When the group has no live pod, returns those that ended for lack of an
     * agent, so that the status still shows why the job did not start.
     */
    public List<PodFact> withoutAgent() {
        return selected.isEmpty()
                ? failedToStart
                : selected.stream()
                        .filter(pod ->
                                !pod.injected() || pod.diagnosis(Kind.NO_AGENT).isPresent())
                        .toList();
    }

    /** Returns whether the group is intact with no reported problem, but some agents are not present yet. */
    public boolean awaitsAgents() {
        return isIntactWithoutProblems() && !isComplete();
    }

    /**
     * Returns whether time alone cannot change the group: it is intact, all members are present, and none is suspected,
     * has failed or is starting.
     */
    public boolean atRest() {
        return isIntactWithoutProblems() && isComplete();
    }

    private boolean isComplete() {
        return !roster.isEmpty() && present.size() == roster.size();
    }

    private boolean isIntactWithoutProblems() {
        return fuse == Fuse.INTACT
                && missing.isEmpty()
                && suspicions.isEmpty()
                && cases.isEmpty()
                && availability.startups().isEmpty();
    }

    /**
     * Returns the number of roster members that are present, not missing or starting, and have no open case. When the
     * fuse is none, the group has no epoch, so the number is 0.
     */
    public int healthy() {
        return healthyMembers().size();
    }

    /** Returns the pod UIDs of the members that {@link #healthy} counts. */
    public Set<String> healthyMembers() {
        Set<String> against = faulty();
        return fuse == Fuse.NONE
                ? Set.of()
                : present.stream()
                        .filter(uid -> !against.contains(uid)
                                && !availability.startups().containsKey(uid))
                        .collect(Collectors.toSet());
    }

    /** Returns whether the group is a pair whose members work, but cannot reach each other. */
    public boolean isPairWithBrokenLink() {
        return selected.size() == 2 && selected.stream().allMatch(pod -> blindLinks.containsKey(pod.uid()));
    }

    /** Returns whether the group is a clustered service, which goes on when a member fails. */
    public boolean isService() {
        return type.filter(GroupType::isService).isPresent();
    }

    /** Returns the epoch and fuse. */
    public EpochState life() {
        return new EpochState(epoch, fuse);
    }

    /**
     * Returns the UIDs of the members that their peers watch without finding a fault. When the epoch is not intact, or
     * no agent is present to report a fault, there are none.
     */
    public Stream<String> reachedByPeers() {
        Set<String> faulty = faulty();
        return roster.stream().filter(uid -> fuse == Fuse.INTACT && !present.isEmpty() && !faulty.contains(uid));
    }

    /** Returns the UIDs of the pods that have an open case, or are missing. */
    public Set<String> faulty() {
        return Stream.concat(cases.stream().map(Case::uid), missing.stream().map(MissingMember::uid))
                .collect(Collectors.toSet());
    }
}
