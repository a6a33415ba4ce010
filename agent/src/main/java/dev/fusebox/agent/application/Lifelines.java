package dev.fusebox.agent.application;

import java.util.ArrayList;
import java.util.List;

/** The open lifelines, and for each whether its end is announced. Not thread-safe. */
final class Lifelines {
    private final List<Lifeline> open = new ArrayList<>();

    /** One open lifeline. */
    static final class Lifeline {
        final Caller holder;
        private boolean left;
        private boolean restartsCommand;

        private Lifeline(Caller holder) {
            this.holder = holder;
        }
    }

    Lifeline add(Caller holder) {
        Lifeline lifeline = new Lifeline(holder);
        open.add(lifeline);
        return lifeline;
    }

    /** Removes a closed lifeline, and returns whether its end was announced. */
    boolean remove(Lifeline closed) {
        open.remove(closed);
        return closed.left || open.stream().anyMatch(l -> l.restartsCommand && l.holder.speaksFor(closed.holder));
    }

    /** Returns whether the caller's leave applies to the holder. A caller without a lifeline leaves for the pod. */
    boolean leavesFor(Caller caller, Caller holder) {
        return caller.speaksFor(holder) || heldBy(caller).isEmpty();
    }

    void leave(Caller caller) {
        open.stream().filter(l -> leavesFor(caller, l.holder)).forEach(l -> l.left = true);
    }

    void restarting(Caller supervisor) {
        heldBy(supervisor).forEach(l -> l.restartsCommand = true);
    }

    void restarted(Caller supervisor) {
        for (Lifeline lifeline : heldBy(supervisor)) {
            lifeline.restartsCommand = false;
            lifeline.left = false;
        }
    }

    boolean allLeft() {
        return open.stream().allMatch(l -> l.left);
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    private List<Lifeline> heldBy(Caller caller) {
        return open.stream().filter(l -> l.holder.equals(caller)).toList();
    }
}
