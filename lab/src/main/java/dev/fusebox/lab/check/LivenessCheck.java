package dev.fusebox.lab.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Checks liveness under weak fairness: searches for a run that stays in unsettled states forever, although no more
 * faults occur and every step that stays owed is taken.
 *
 * <p>Such a run eventually cycles through one strongly connected set of unsettled states. The run is fair if each step
 * that is owed in all of these states is taken within the set. If such a step is never taken, no subset can be fair
 * either, so it is enough to check the maximal components (Tarjan's algorithm; successors are recomputed instead of
 * stored). A single state without a self-loop counts too: a run may end where nothing is owed.
 */
final class LivenessCheck {
    private static final int NOT_SEEN = 0;

    private final Model model;
    private final VisitedStates states;
    private final int[] order;
    private final int[] low;
    private final boolean[] open;
    private final IntList stack = new IntList();
    private int seen;
    private int unsettled;

    LivenessCheck(Model model, VisitedStates states) {
        this.model = model;
        this.states = states;
        this.order = new int[states.size()];
        this.low = new int[states.size()];
        this.open = new boolean[states.size()];
    }

    /**
     * A set of unsettled states in which a fair run can stay forever.
     *
     * @param state the state that is closest to the initial state
     * @param size the number of states
     * @param steps some of the steps between the states
     */
    record Trap(int state, int size, List<String> steps) {}

    /** Returns the number of unsettled states. Valid after {@link #trap}. */
    int unsettled() {
        return unsettled;
    }

    Optional<Trap> trap() {
        for (int state = 0; state < states.size(); state++) {
            if (order[state] == NOT_SEEN && model.unsettled(states.get(state))) {
                Optional<Trap> trap = explore(state);
                if (trap.isPresent()) {
                    return trap;
                }
            }
        }
        return Optional.empty();
    }

    private static final class Frame {
        final int state;
        final int[] next;
        int at;

        Frame(int state, int[] next) {
            this.state = state;
            this.next = next;
        }
    }

    private Optional<Trap> explore(int root) {
        List<Frame> path = new ArrayList<>();
        path.add(enter(root));
        while (!path.isEmpty()) {
            Frame frame = path.get(path.size() - 1);
            if (frame.at < frame.next.length) {
                int next = frame.next[frame.at++];
                if (order[next] == NOT_SEEN) {
                    path.add(enter(next));
                } else if (open[next]) {
                    low[frame.state] = Math.min(low[frame.state], order[next]);
                }
                continue;
            }
            path.remove(path.size() - 1);
            if (!path.isEmpty()) {
                int parent = path.get(path.size() - 1).state;
                low[parent] = Math.min(low[parent], low[frame.state]);
            }
            if (low[frame.state] == order[frame.state]) {
                Optional<Trap> trap = judge(close(frame.state));
                if (trap.isPresent()) {
                    return trap;
                }
            }
        }
        return Optional.empty();
    }

    private Frame enter(int state) {
        unsettled++;
        order[state] = ++seen;
        low[state] = seen;
        open[state] = true;
        stack.add(state);
        IntList next = new IntList();
        model.expand(states.get(state), new UnsettledSuccessors(next));
        int[] successors = new int[next.size()];
        for (int i = 0; i < successors.length; i++) {
            successors[i] = next.get(i);
        }
        return new Frame(state, successors);
    }

    private final class UnsettledSuccessors implements Model.Steps {
        private final IntList found;

        UnsettledSuccessors(IntList found) {
            this.found = found;
        }

        @Override
        public void step(int step, char[] next) {
            if (!model.isFault(step) && model.unsettled(next)) {
                found.add(states.find(next));
            }
        }

        @Override
        public void broken(int step, char[] next, String rule) {
            throw new IllegalStateException("a broken rule was not found by the search: " + rule);
        }
    }

    private int[] close(int root) {
        IntList part = new IntList();
        int state;
        do {
            state = stack.removeLast();
            open[state] = false;
            part.add(state);
        } while (state != root);
        int[] members = new int[part.size()];
        for (int i = 0; i < members.length; i++) {
            members[i] = part.get(i);
        }
        Arrays.sort(members);
        return members;
    }

    private Optional<Trap> judge(int[] part) {
        long owedInAll = -1L;
        for (int state : part) {
            owedInAll &= model.owed(states.get(state));
        }
        if (owedInAll == 0 && part.length == 1) {
            return Optional.of(new Trap(part[0], 1, List.of()));
        }
        ComponentSteps inside = new ComponentSteps(part);
        for (int state : part) {
            model.expand(states.get(state), inside);
        }
        return (owedInAll & ~inside.taken) == 0
                ? Optional.of(new Trap(part[0], part.length, inside.lines))
                : Optional.empty();
    }

    private final class ComponentSteps implements Model.Steps {
        private static final int SHOWN_STEPS = 12;

        final List<String> lines = new ArrayList<>();
        private final int[] part;
        private long taken;

        ComponentSteps(int[] part) {
            this.part = part;
        }

        @Override
        public void step(int step, char[] next) {
            if (!model.isFault(step) && Arrays.binarySearch(part, states.find(next)) >= 0) {
                taken |= model.obligation(step);
                if (lines.size() < SHOWN_STEPS) {
                    lines.add(model.describe(step, next));
                }
            }
        }

        @Override
        public void broken(int step, char[] next, String rule) {
            throw new IllegalStateException("a broken rule was not found by the search: " + rule);
        }
    }
}
