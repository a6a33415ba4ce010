package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.input.OldAgents;
import dev.fusebox.operator.health.input.ReportedSupervisors;
import dev.fusebox.operator.health.job.barrier.Fence;
import dev.fusebox.operator.health.model.NameList;
import dev.fusebox.operator.health.model.PodUids;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps Fusebox from restarting the commands of a group with {@link OldAgents}. The recovery table hands such a job over
 * if the label {@code fusebox.dev/run} has wrapped all its commands. This class adds two waits for the next epoch.
 *
 * <p>When a user has written {@code fusebox-run} into a command, that supervisor takes no order to exit. The supervisors
 * that have run a command are then told that no epoch can begin, which also ends them. Those that their controller
 * starts afterwards get an epoch.
 *
 * <p>When an old pod is out of contact, no epoch begins without it until its command is known to have ended, or the pod
 * is being deleted, because the fence time is proved only for current agents. Not thread-safe.
 */
final class OldAgentCommands {
    private final OldAgents oldAgents;
    private final AgentStates agentStates;
    private final Fence fence;

    /** The UIDs of the pods whose supervisors have run a command, and have to exit before the next epoch. */
    private Set<String> mustExit = Set.of();

    OldAgentCommands(OldAgents oldAgents, AgentStates agentStates, Fence fence) {
        this.oldAgents = oldAgents;
        this.agentStates = agentStates;
        this.fence = fence;
    }

    /** Follows the supervisors. Call once per evaluation, in every phase. */
    void update(GroupPods pods, String group) {
        boolean applies = oldAgents.exist()
                && pods.selected().stream()
                        .anyMatch(pod -> pod.command().wrapped().isEmpty()
                                && agentStates.supervisors(pod.uid()).supervise(pod, group));
        mustExit = applies
                ? PodUids.uids(pods.selected().stream()
                        .filter(pod -> hasRun(pod, group))
                        .toList())
                : Set.of();
    }

    /** Returns the UIDs of the pods whose supervisors are told that no epoch can begin. */
    Set<String> mustExit() {
        return mustExit;
    }

    /** Returns what the next epoch, which would have these members, has to wait for. */
    Optional<String> awaited(Set<String> next) {
        if (next.stream().anyMatch(mustExit::contains)) {
            return Optional.of("the commands to exit, so that their controller can act");
        }
        List<String> absent = oldAgents.pods().stream()
                .filter(pod -> pod.live() && !next.contains(pod.uid()) && fence.mayHaveStarted(pod.uid()))
                .map(PodFact::name)
                .sorted()
                .toList();
        return absent.isEmpty()
                ? Optional.empty()
                : Optional.of(NameList.of(absent)
                        + " (its command may still run under an old agent; delete the pod if it does not return)");
    }

    /** Not every old agent reports the epoch of the last command, so a command that was seen running counts too. */
    private boolean hasRun(PodFact pod, String group) {
        ReportedSupervisors supervisors = agentStates.supervisors(pod.uid());
        return switch (supervisors.state(pod, group)) {
            case RUNNING -> true;
            case WAITING, PAUSED ->
                mustExit.contains(pod.uid()) || supervisors.of(group).anyMatch(report -> report.getEpoch() > 0);
            case ENDED, EXPECTED, NONE -> false;
        };
    }
}
