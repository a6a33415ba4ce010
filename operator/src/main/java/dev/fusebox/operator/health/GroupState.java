package dev.fusebox.operator.health;

import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.operator.health.recovery.Attempts;
import dev.fusebox.operator.health.suspicion.MissingMember;
import dev.fusebox.operator.health.suspicion.Suspicion;
import dev.fusebox.operator.roster.PodDiagnosis.Kind;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A snapshot of a group from its controller: the source of status, conditions and events.
 *
 * @param epoch 0 before the first
 * @param selected live pods that the selector matches
 * @param roster pod UIDs in the current epoch
 * @param present roster members that are attached, in this epoch, and have no failed application
 * @param reporting number of selected pods with an attached agent
 * @param missing roster members that never answered within the startup grace period
 * @param suspicions by pod UID
 * @param blindLinks subject UID to UIDs of observers that cannot see it
 * @param incidents newest first
 * @param cases open ones, by pod UID
 * @param replacements one case for each member that must be replaced because the fuse burnt
 * @param waitingFor why no epoch is intact, empty if one is
 * @param remediation what is decided and done about failures
 * @param failedToStart matching pods that have ended because their command needs the agent
 * @param unreplaced terminating pods whose replacements the group lacks
 * @param progress whether the application makes progress; an empty report if that is unknown
 * @param protection what each kind of fault would do
 * @param fence what the next leader needs to know of the commands
 * @param availability the members that are starting, and the pods that a failure has cost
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
        Availability availability) {

    /** Returns a copy with that progress. */
    public GroupState with(ProgressReport known) {
        return with(known, protection, fence, attempts);
    }

    /** Returns a copy with that protection. */
    public GroupState with(Protection forecast) {
        return with(progress, forecast, fence, attempts);
    }

    GroupState forNextLeader(Optional<StoredFence> toStore, Attempts attempts) {
        return with(progress, protection, toStore, attempts);
    }

    private GroupState with(
            ProgressReport known, Protection forecast, Optional<StoredFence> toStore, Attempts attempts) {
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
                availability);
    }

    /** Returns all cases that may need a repair: open cases first, then replacements. */
    public List<Case> toJudge() {
        return replacements.isEmpty()
                ? cases
                : Stream.concat(cases.stream(), replacements.stream()).toList();
    }

    /** Returns the pods in which no agent runs. Those that failed to start count until other pods take their place. */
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
        return nothingAgainstIt() && !isComplete();
    }

    /** Returns whether time alone cannot change the group: it is intact and complete, with no suspicion, case or start. */
    public boolean atRest() {
        return nothingAgainstIt() && isComplete();
    }

    private boolean isComplete() {
        return !roster.isEmpty() && present.size() == roster.size();
    }

    private boolean nothingAgainstIt() {
        return fuse == Fuse.INTACT
                && missing.isEmpty()
                && suspicions.isEmpty()
                && cases.isEmpty()
                && availability.startups().isEmpty();
    }

    /** Returns the number of roster members that are present, not missing or starting, and have no open case. */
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

    /** Returns the epoch and fuse. */
    public EpochState life() {
        return new EpochState(epoch, fuse);
    }

    /** Returns the pod UIDs of the members that their peers watch without finding a fault. */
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
