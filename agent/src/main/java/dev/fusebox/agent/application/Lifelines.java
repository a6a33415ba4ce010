package dev.fusebox.agent.application;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The lifelines of the application's current life, and for each whether its end is planned. An end is planned after a
 * leave for its holder, or if another process has left and the holder exits normally. A closed socket does not show how
 * a process ended, so the holder has to announce a normal exit. Not thread-safe.
 */
final class Lifelines {
    private final List<Lifeline> open = new ArrayList<>();

    /** The lifelines whose end was not planned, oldest first. A leave that follows at once may still explain them. */
    private final List<Lifeline> failed = new ArrayList<>();

    /** One lifeline, and what is known about its end. */
    static final class Lifeline {
        private final Caller holder;
        private boolean left;
        private boolean anyProcessLeft;
        private boolean exitsNormally;
        private boolean restartsCommand;

        private Lifeline(Caller holder) {
            this.holder = holder;
        }

        private boolean endIsPlanned() {
            return left || (anyProcessLeft && exitsNormally);
        }

        /** Returns whether only a normal exit is missing for a planned end. */
        boolean awaitsNormalExit() {
            return anyProcessLeft && !endIsPlanned();
        }
    }

    Lifeline add(Caller holder) {
        Lifeline lifeline = new Lifeline(holder);
        open.add(lifeline);
        return lifeline;
    }

    /** Removes a closed lifeline, and returns whether its end was planned. */
    boolean remove(Lifeline closed) {
        open.remove(closed);
        // A holder without a name cannot announce its exit, and relies on a leave that covers the whole pod.
        closed.exitsNormally |= closed.holder.process().isEmpty();
        return closed.endIsPlanned()
                || open.stream().anyMatch(l -> l.restartsCommand && l.holder.speaksFor(closed.holder));
    }

    void addFailure(Lifeline closed) {
        failed.add(closed);
    }

    /** Returns the holder of the first lifeline whose end was not planned. */
    Optional<Caller> firstFailure() {
        return failed.stream().findFirst().map(l -> l.holder);
    }

    /** Forgets the failures that have turned out to be planned. Returns whether that removed the last one. */
    boolean forgetPlannedEnds() {
        return failed.removeIf(Lifeline::endIsPlanned) && failed.isEmpty();
    }

    void forgetFailures() {
        failed.clear();
    }

    /** Records a leave. A caller without a lifeline leaves for the pod. */
    void leave(Caller caller) {
        boolean forThePod = heldBy(caller).isEmpty();
        all().forEach(l -> {
            l.anyProcessLeft = true;
            l.left |= forThePod || caller.speaksFor(l.holder);
        });
    }

    void exitsNormally(Caller caller) {
        all().filter(l -> l.holder.equals(caller)).forEach(l -> l.exitsNormally = true);
    }

    boolean awaitsNormalExit(Caller caller) {
        return all().anyMatch(l -> l.holder.equals(caller) && l.awaitsNormalExit());
    }

    void restarting(Caller supervisor) {
        heldBy(supervisor).forEach(l -> l.restartsCommand = true);
    }

    void release(Caller supervisor) {
        heldBy(supervisor).forEach(l -> l.left = true);
    }

    void restarted(Caller supervisor) {
        for (Lifeline lifeline : heldBy(supervisor)) {
            lifeline.restartsCommand = false;
            lifeline.left = false;
            lifeline.anyProcessLeft = false;
            lifeline.exitsNormally = false;
        }
    }

    boolean allEndsArePlanned() {
        return all().allMatch(Lifeline::endIsPlanned);
    }

    /** Returns whether no lifeline is open. */
    boolean isEmpty() {
        return open.isEmpty();
    }

    private Stream<Lifeline> all() {
        return Stream.concat(open.stream(), failed.stream());
    }

    private List<Lifeline> heldBy(Caller caller) {
        return open.stream().filter(l -> l.holder.equals(caller)).toList();
    }
}
