package dev.fusebox.operator.health.barrier;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.roster.PodFact;
import java.util.HashSet;
import java.util.Set;

/** The members of one epoch whose work is done, and which no controller starts again. Not thread-safe. */
final class FinishedMembers {
    private final AgentStates agentStates;
    private final Set<String> members = new HashSet<>();
    private final Set<String> finished = new HashSet<>();

    FinishedMembers(AgentStates agentStates) {
        this.agentStates = agentStates;
    }

    void epochBegins() {
        members.clear();
        finished.clear();
    }

    void update(Set<String> current, GroupPods pods) {
        members.addAll(current);
        for (PodFact pod : pods.all()) {
            if (members.contains(pod.uid()) && !pod.ending() && isFinished(pod)) {
                finished.add(pod.uid());
            } else if (!pod.ending()) {
                finished.remove(pod.uid());
            }
        }
        // A member that was replaced is gone for good, and its replacement counts instead.
        members.removeIf(uid -> !pods.byUid().containsKey(uid) && !finished.contains(uid) && !current.isEmpty());
    }

    /** Returns whether too few of the members have work left for another epoch, and no other pods make up for them. */
    boolean leaveTooFew(GroupPods pods, int minMembers) {
        long unfinished = pods.selected().stream()
                .filter(pod -> !finished.contains(pod.uid()))
                .count();
        return !finished.isEmpty() && members.size() - finished.size() < minMembers && unfinished < minMembers;
    }

    private boolean isFinished(PodFact pod) {
        return pod.finished()
                ? pod.failure().isEmpty()
                : pod.containers().mayFinish() && agentStates.applicationFinished(pod.uid());
    }
}
