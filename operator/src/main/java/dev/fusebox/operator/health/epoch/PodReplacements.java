package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.proto.v1.Fate;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the pods to replace under {@code fate: RestartPods}, where the failure of one member gives all the others new
 * pods too. These are the surviving pods whose agents have reported the burn. The operator's repair planner does the
 * replacing, within the group's budget for repairs.
 *
 * <p>The next epoch waits while there are pods to replace. When the planner will replace none of them, or no pod has
 * gone for {@link #PATIENCE_NANOS}, the group goes on with its old pods, whose applications have only been told of the
 * failure. Not thread-safe; time is an argument.
 */
public final class PodReplacements {
    /**
     * How long the group waits for the next pod to go. A new leader of the operator makes no repairs at first, and this
     * time outlasts that period.
     */
    public static final long PATIENCE_NANOS = 90_000_000_000L;

    /** The most pods that are handed to the planner at a time; the others follow later. */
    static final int MAX_DUE = 32;

    private List<Case> due = List.of();
    /** The UIDs of all pods that have yet to be replaced. */
    private Set<String> waiting = Set.of();

    private boolean begun;
    private long openedNanos;
    private long lastProgressNanos;

    /** Returns the pods to replace now, each as a {@link Case}, which is the form that the repair rules judge. */
    public List<Case> due() {
        return due;
    }

    public boolean isUnderWay() {
        return begun;
    }

    /** Starts replacing. Called at a burn, or when a new leader finds the replacements unfinished. */
    public void begin(long nowNanos) {
        begun = true;
        openedNanos = nowNanos;
        lastProgressNanos = nowNanos;
    }

    /**
     * Stops replacing, for example because the next epoch has begun. It is also called when the burnt epoch's members
     * never all connected, because the group then never ran, and its pods are kept.
     */
    public void end() {
        begun = false;
        waiting = Set.of();
        due = List.of();
    }

    /**
     * Recomputes the pods to replace.
     *
     * @param epoch the epoch that burnt
     * @param survivors selected live pods that have an agent and did not fail
     * @param abandoned pods that will not be replaced, because of a dry run or an exhausted budget
     * @param since the wall-clock time of the burn, with which each {@link Case} is dated
     */
    public void update(
            GroupSpec spec,
            long epoch,
            Collection<PodFact> survivors,
            Set<String> abandoned,
            AgentStates agentStates,
            long nowNanos,
            Instant since) {
        if (!begun || !wanted(spec)) {
            end();
            return;
        }
        List<PodFact> burnt = survivors.stream()
                // A pod stays when it has opted out, or when its JobSet or LeaderWorkerSet restarts the group itself.
                .filter(p -> !p.excluded() && !p.owner().restartsItsOwnGroup())
                .filter(p -> agentStates.isAttached(p.uid()) && agentStates.burnt(p.uid(), spec.key(), epoch))
                .toList();
        Set<String> gone = new HashSet<>(waiting);
        survivors.forEach(p -> gone.remove(p.uid()));
        if (!gone.isEmpty()) {
            lastProgressNanos = nowNanos;
        }
        waiting = burnt.stream().map(PodFact::uid).collect(Collectors.toSet());
        boolean allAbandoned = !waiting.isEmpty() && abandoned.containsAll(waiting);
        if (allAbandoned || nowNanos - lastProgressNanos >= PATIENCE_NANOS) {
            end();
            return;
        }
        due = burnt.stream()
                .limit(MAX_DUE)
                .map(p -> Case.ofFate(p.uid(), p.name(), p.node(), epoch, openedNanos, since))
                .toList();
    }

    /**
     * Returns whether the spec asks for replacements. Like every repair, they need the remediation mode Enforce or
     * DryRun, and that repairs are not paused.
     */
    private static boolean wanted(GroupSpec spec) {
        return spec.fate() == Fate.RESTART_PODS
                && spec.remediation().mode() != RemediationPolicy.Mode.OBSERVE
                && spec.remediation().pauseRequests().isEmpty();
    }
}
