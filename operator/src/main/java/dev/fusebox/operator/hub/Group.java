package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.AgentStates;
import dev.fusebox.operator.health.Case;
import dev.fusebox.operator.health.ClusterFacts;
import dev.fusebox.operator.health.GroupController;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.RemediationView;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.review.CaseFile;
import dev.fusebox.operator.health.review.Docket;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All that is known of one FailureGroup object: whoever drops this has forgotten it, and another object of the same name knows nothing of it.
 * Not thread-safe, but for {@link #published}.
 */
final class Group {
    private final GroupController controller;
    private final CaseFile file = new CaseFile();
    private final StatusDebounce debounce = new StatusDebounce();
    /** UIDs of pods that it selects, or selected once, until their objects are gone. */
    private final Set<String> pods = new LinkedHashSet<>();

    private boolean judged;
    private boolean atRest;

    /** A group as its status says; the subjects of its open cases concern it, too. */
    Group(
            GroupSpec spec,
            RestoredStatus stored,
            Collection<PodFact> inNamespace,
            AgentStates agentStates,
            long nowNanos) {
        controller = new GroupController(spec, stored, agentStates, nowNanos);
        stored.cases().stream().map(Case::uid).forEach(pods::add);
        inNamespace.forEach(this::concerns);
    }

    GroupController controller() {
        return controller;
    }

    GroupSpec spec() {
        return controller.spec();
    }

    /** Its owner wants something else. */
    void updateSpec(GroupSpec spec, Collection<PodFact> inNamespace) {
        controller.spec(spec);
        inNamespace.forEach(this::concerns);
    }

    /** Whether that pod, as it is now, concerns this group. */
    boolean concerns(PodFact pod) {
        if (spec().selects(pod)) {
            pods.add(pod.uid());
        }
        return pods.contains(pod.uid());
    }

    boolean concerns(String podUid) {
        return pods.contains(podUid);
    }

    /** That pod's agent has a new stream; whether it concerns this group. */
    boolean reattached(String podUid) {
        boolean concerned = concerns(podUid);
        if (concerned) {
            controller.reattached(podUid);
        }
        return concerned;
    }

    /** A pod object is gone; whether it concerned this group. */
    boolean podGone(String uid) {
        return pods.remove(uid);
    }

    /** The pods that concern it, as they are now. */
    List<PodFact> pods(ClusterFacts facts) {
        return pods.stream().flatMap(uid -> facts.pod(uid).stream()).toList();
    }

    Optional<GroupState> state() {
        return controller.state();
    }

    /** What is to be judged of it; empty before it was looked at. */
    Optional<Docket> docket() {
        return state().map(state -> new Docket(spec(), state, file));
    }

    /** The group as it is to be written. */
    Optional<GroupState> published() {
        return debounce.published();
    }

    /** It was looked at; whether it is to be written now. */
    boolean publishIfDue(GroupState state, long nowNanos) {
        StatusDebounce.Outcome outcome = debounce.update(state, nowNanos);
        atRest = outcome != StatusDebounce.Outcome.DEFERRED && state.atRest();
        return outcome == StatusDebounce.Outcome.PUBLISHED;
    }

    /** What to do about its failures is known; whether that is news. */
    boolean judged(RemediationView view) {
        boolean first = !judged;
        judged = true;
        return controller.remediation(view) || first;
    }

    /** Whether that was ever known. Before, a status would deny what the last leader wrote about it. */
    boolean isJudged() {
        return judged;
    }

    /** There is more to come before it can be told. */
    void postpone() {
        atRest = false;
    }

    /** Whether nothing about it moves on by the passing of time alone. */
    boolean atRest() {
        return atRest;
    }
}
