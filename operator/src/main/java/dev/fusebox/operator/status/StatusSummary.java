package dev.fusebox.operator.status;

import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.RemediationView;
import java.util.List;
import java.util.Optional;

/**
 * The parts of a status that users wait for: the columns of {@code kubectl get}, each condition's status and reason,
 * and completed actions. The rest is detail, such as the names of missing members: writing only that would repeat the
 * same line in {@code kubectl get --watch}.
 */
public record StatusSummary(
        long generation,
        Optional<GroupType> type,
        int selected,
        int healthy,
        List<RemediationView.Done> done,
        List<String> conditions) {
    /** Returns the summary of the state. */
    public static StatusSummary of(GroupState state) {
        return new StatusSummary(
                state.generation(),
                state.type(),
                state.selected().size(),
                state.healthy(),
                state.remediation().done(),
                ConditionComposer.drafts(state).stream()
                        .map(draft -> draft.status() + draft.reason())
                        .toList());
    }

    /** Returns whether a repair may begin in the state {@code now}, while RemediationAllowed was False before. */
    public static boolean allowsRepairAgain(GroupState before, GroupState now) {
        return now.remediation().actionDue() && isAllowed(now) && !isAllowed(before);
    }

    private static boolean isAllowed(GroupState state) {
        return RemediationConditions.allowed(state).status().equals("True");
    }
}
