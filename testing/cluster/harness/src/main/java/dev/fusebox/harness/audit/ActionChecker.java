package dev.fusebox.harness.audit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Measures each deed by every rule. Not thread-safe. */
public final class ActionChecker {
    private final List<OperatorAction> earlier = new ArrayList<>();

    /**
     * The faults in what was done since the last call.
     *
     * @param deeds oldest first
     * @param happening during which they were seen
     */
    public List<Violation> judge(List<OperatorAction> deeds, History history, String happening) {
        List<Violation> faults = new ArrayList<>();
        for (OperatorAction deed : deeds) {
            Arrays.stream(ActionRule.values())
                    .filter(rule -> rule.isBrokenBy(deed, earlier, history))
                    .map(rule -> new Violation(happening, deed.at() + " " + deed.text() + ": " + rule.breach()))
                    .forEach(faults::add);
            earlier.add(deed);
        }
        return faults;
    }
}
