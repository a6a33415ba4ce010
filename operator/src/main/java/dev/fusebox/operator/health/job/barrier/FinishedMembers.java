package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.GroupPods;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds out whether a job can no longer restart, because too many of its pods have completed their work. No controller
 * starts a completed pod again, so the group would never again have the {@code minMembers} pods that a restart needs.
 * {@link BarrierMessages} tells the remaining pods, which would otherwise keep waiting for a next epoch. Not
 * thread-safe.
 */
final class FinishedMembers {
    private final AgentStates agentStates;
    /** The pod UIDs of the members of the current epoch, or of the last one while the group waits. */
    private final Set<String> members = new HashSet<>();

    private final Set<String> finished = new HashSet<>();

    FinishedMembers(AgentStates agentStates) {
        this.agentStates = agentStates;
    }

    void epochBegins() {
        members.clear();
        finished.clear();
    }

    /**
     * Records which members have finished. A terminating pod keeps the state that it had before its deletion, so an
     * exit after the deletion does not count as completed work.
     *
     * @param current the UIDs of the epoch's members; empty once the epoch is over
     */
    void update(Set<String> current, GroupPods pods) {
        members.addAll(current);
        for (PodFact pod : pods.all()) {
            if (members.contains(pod.uid()) && !pod.ending() && isFinished(pod)) {
                finished.add(pod.uid());
            } else if (!pod.ending()) {
                finished.remove(pod.uid());
            }
        }
        // When an unfinished member's pod disappears during the epoch, it stops counting, because its replacement
        // counts instead.
        members.removeIf(uid -> !pods.byUid().containsKey(uid) && !finished.contains(uid) && !current.isEmpty());
    }

    /** Returns whether fewer than {@code minMembers} members have work left, and no other pods make up for them. */
    boolean leaveTooFew(GroupPods pods, int minMembers) {
        long unfinished = pods.selected().stream()
                .filter(pod -> !finished.contains(pod.uid()))
                .count();
        return !finished.isEmpty() && members.size() - finished.size() < minMembers && unfinished < minMembers;
    }

    /**
     * Returns whether the pod has completed its work. Until the pod has ended, its agent's report counts, but only if a
     * container of the pod can complete without being restarted.
     */
    private boolean isFinished(PodFact pod) {
        return pod.finished()
                ? pod.failure().isEmpty()
                : pod.containers().mayFinish() && agentStates.applicationFinished(pod.uid());
    }
}
