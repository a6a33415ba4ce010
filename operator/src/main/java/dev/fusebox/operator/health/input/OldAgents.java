package dev.fusebox.operator.health.input;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.NameList;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.Stalls;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the pods of one group whose agents are older than 0.6.0. No other decision depends on an agent's
 * release: all other code assumes what an agent of 0.6.0 understands and promises. A repair could rest on a promise that
 * an older agent does not keep, so a group with such a pod gets none, and its failed job is left to its controller.
 *
 * <p>A pod counts until it has finished or is gone, also while its agent is not connected. Not thread-safe.
 */
public final class OldAgents {
    /**
     * An agent reports the tag of its image. When the tag does not begin with a version, the agent counts as current,
     * because 0.6.0 allows any tag.
     */
    private static final Pattern OLD_VERSION = Pattern.compile("v?0\\.[1-5](\\D.*)?");

    private final AgentStates agentStates;

    /** The UIDs of the pods that the stored status may have meant; empty until the first update, if it meant any. */
    private Optional<Set<String>> inherited;

    private List<PodFact> pods = List.of();

    /**
     * Creates the check for a group that this leader begins to manage.
     *
     * @param stored whether the stored status tells of an old agent. Each pod that runs already then counts as old until
     *     its agent has stated a version, because the old one may be on a node that has just failed
     */
    public OldAgents(AgentStates agentStates, boolean stored) {
        this.agentStates = agentStates;
        this.inherited = stored ? Optional.empty() : Optional.of(Set.of());
    }

    /** Returns whether the version is that of a release before 0.6.0. */
    public static boolean isOld(String version) {
        return OLD_VERSION.matcher(version).matches();
    }

    /** Reads the versions of the group's pods, including the terminating ones. */
    public void update(Collection<PodFact> all, GroupSpec spec) {
        Set<String> earlier = inherited.orElseGet(() -> PodUids.uids(
                all.stream().filter(pod -> pod.injected() && pod.running()).toList()));
        inherited = Optional.of(earlier);
        pods = all.stream()
                .filter(pod ->
                        agentStates.hasOldVersion(pod.uid()) || (earlier.contains(pod.uid()) && !hasConnected(pod)))
                .filter(pod -> !pod.finished() && spec.selects(pod))
                .toList();
    }

    /** Returns the pods that count as old. */
    public List<PodFact> pods() {
        return pods;
    }

    public boolean exist() {
        return !pods.isEmpty();
    }

    /** Returns the stall that names the pods; none without an old agent. */
    public Stalls stalls() {
        return Stalls.NONE.with(
                Stalls.Source.OLD_AGENTS,
                () -> exist() ? Optional.of(new Stall(Stall.Kind.OLD_AGENTS, message())) : Optional.empty());
    }

    private String message() {
        return naming("These pods have an agent older than 0.6.0: ", true)
                + naming(
                        "These pods have not reached the operator's leader, and may have an agent older than 0.6.0: ",
                        false)
                + "Fusebox repairs nothing in this group, and leaves a failed job to its controller."
                + " Replace these pods, so that they get the current agent.";
    }

    private String naming(String lead, boolean connected) {
        List<String> names = pods.stream()
                .filter(pod -> hasConnected(pod) == connected)
                .map(PodFact::name)
                .sorted()
                .toList();
        return names.isEmpty() ? "" : lead + NameList.of(names) + ". ";
    }

    private boolean hasConnected(PodFact pod) {
        return agentStates.connection(pod.uid()).isPresent();
    }
}
