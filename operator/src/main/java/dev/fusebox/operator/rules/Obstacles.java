package dev.fusebox.operator.rules;

import java.util.ArrayList;
import java.util.List;

/** Collects the reasons against a repair, in the order of the checks. */
final class Obstacles {
    private final List<Reason> found = new ArrayList<>();

    void add(Reason reason, boolean applies) {
        if (applies) {
            found.add(reason);
        }
    }

    List<Reason> all() {
        return List.copyOf(found);
    }
}
