package dev.fusebox.lab.check;

import dev.fusebox.lab.check.ModelStep.Kind;
import java.util.List;
import java.util.Optional;

/** Selects the step that follows if no fault occurs and no timer fires early. */
final class FaultFreeSteps implements Model.Steps {
    private static final List<Kind> KINDS = List.of(Kind.DELIVERY, Kind.SHOW, Kind.ROSTER);

    private Optional<char[]> next = Optional.empty();
    private int rank = KINDS.size();

    /** Takes fault-free steps until none is left, and returns the final state. */
    static char[] after(char[] state, Model model) {
        char[] at = state;
        while (true) {
            FaultFreeSteps calm = new FaultFreeSteps();
            model.expand(at, calm);
            if (calm.next.isEmpty()) {
                return at;
            }
            at = calm.next.get();
        }
    }

    @Override
    public void step(int code, char[] after) {
        ModelStep step = ModelStep.of(code);
        int at = KINDS.indexOf(step.kind());
        if (!step.isFault() && at >= 0 && at < rank) {
            rank = at;
            next = Optional.of(after);
        }
    }

    /** Ignores the violation: reporting violations is left to the search. */
    @Override
    public void broken(int step, char[] after, String rule) {}
}
