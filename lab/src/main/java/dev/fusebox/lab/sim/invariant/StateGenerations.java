package dev.fusebox.lab.sim.invariant;

import dev.fusebox.core.roster.Session;
import java.util.HashMap;
import java.util.Map;

/**
 * Numbers the generations of each member's persisted state. A session that restores the previous session's state
 * belongs to the same generation. A session without state, which counts from 1 again, starts a new one.
 */
final class StateGenerations {
    private final Map<Integer, Integer> current = new HashMap<>();

    void started(int member, Session session) {
        if (session.counter() == 1) {
            current.merge(member, 1, Integer::sum);
        }
    }

    int of(int member) {
        return current.getOrDefault(member, 0);
    }
}
