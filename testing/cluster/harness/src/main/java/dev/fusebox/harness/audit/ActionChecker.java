package dev.fusebox.harness.audit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Checks each action of the operator against every rule. Not thread-safe. */
public final class ActionChecker {
    private final List<OperatorAction> earlier = new ArrayList<>();

    /**
     * Returns the violations among the actions.
     *
     * @param actions the actions since the last call, oldest first
     * @param disruption the disruption during which they were seen
     */
    public List<Violation> check(List<OperatorAction> actions, History history, String disruption) {
        List<Violation> violations = new ArrayList<>();
        for (OperatorAction action : actions) {
            Arrays.stream(ActionRule.values())
                    .filter(rule -> rule.isBrokenBy(action, earlier, history))
                    .map(rule ->
                            new Violation(disruption, action.at() + " " + action.text() + ": " + rule.description()))
                    .forEach(violations::add);
            earlier.add(action);
        }
        return violations;
    }
}
