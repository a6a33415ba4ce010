package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.PodFact;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A group at one time, as the health controller sees it: the source of status, conditions and events.
 *
 * @param epoch 0 before the first
 * @param selected live pods that the selector matches
 * @param roster pod UIDs in the current epoch
 * @param present of the roster, connected, in this epoch, application not failed
 * @param reporting of the selected, connected
 * @param missing those in the roster that never answered within their grace
 * @param suspicions by pod UID
 * @param blindLinks subject UID to UIDs of observers that cannot see it
 * @param incidents newest first
 * @param cases open ones, by pod UID
 * @param replacements members whose pods are to be replaced because the fuse burnt, each as a case of its own
 * @param waitingFor why no epoch is intact, empty if one is
 * @param remediation what is decided and done about failures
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
        RemediationView remediation) {
    /** All about which something may have to be done: the open cases first. */
    public List<Case> toJudge() {
        return Stream.concat(cases.stream(), replacements.stream()).toList();
    }

    /** Names of the selected that have no agent container. */
    public List<String> withoutAgent() {
        return selected.stream().filter(p -> !p.injected()).map(PodFact::name).toList();
    }

    /** What makes a status write urgent: the life of the fuse. */
    public record Life(long epoch, Fuse fuse) {}

    /** Whether it is intact as far as anybody said, and agents of it are still to come. */
    public boolean awaitsAgents() {
        return nothingAgainstIt() && !isComplete();
    }

    /** Whether nothing moves on by the passing of time alone: intact, everybody there, nobody in doubt. */
    public boolean atRest() {
        return nothingAgainstIt() && isComplete();
    }

    private boolean isComplete() {
        return !roster.isEmpty() && present.size() == roster.size();
    }

    private boolean nothingAgainstIt() {
        return fuse == Fuse.INTACT && missing.isEmpty() && suspicions.isEmpty() && cases.isEmpty();
    }

    /** How many of the roster are there, with nothing known against them. */
    public int healthy() {
        return healthyMembers().size();
    }

    /** Their pod UIDs. */
    public Set<String> healthyMembers() {
        Set<String> against = Stream.concat(
                        cases.stream().map(Case::uid), missing.stream().map(MissingMember::uid))
                .collect(Collectors.toSet());
        return fuse == Fuse.NONE
                ? Set.of()
                : present.stream().filter(uid -> !against.contains(uid)).collect(Collectors.toSet());
    }

    /** Epoch and fuse. */
    public Life life() {
        return new Life(epoch, fuse);
    }
}
