package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.FuseEffect;
import dev.fusebox.lab.check.GroupState.FaultKind;
import dev.fusebox.lab.check.ModelStep.Kind;
import java.util.Arrays;
import java.util.List;

/** Computes the successors of one state: applies each enabled step and checks the invariants. */
final class StateExpansion {
    private final char[] before;
    private final GroupState w;
    private final SearchBounds bounds;
    private final InternedValues interned;
    private final EffectExecutor effects;
    private final Model.Steps steps;

    StateExpansion(
            char[] before, SearchBounds bounds, InternedValues interned, EffectExecutor effects, Model.Steps steps) {
        this.before = before;
        this.w = GroupState.unpack(before, bounds.members());
        this.bounds = bounds;
        this.interned = interned;
        this.effects = effects;
        this.steps = steps;
    }

    /** Returns the state being expanded. The caller must not modify it. */
    GroupState world() {
        return w;
    }

    /** Applies an input that is no legitimate cause of a burn. */
    void input(ModelStep step, FuseTableInput input) {
        input(step, w.copy(), input);
    }

    /** Applies an input that is a legitimate cause of a burn. */
    void cause(ModelStep step, FuseTableInput input) {
        cause(step, w.copy(), input);
    }

    /** Applies an input that is a legitimate cause of a burn to {@code next}, an already modified copy of the state. */
    void cause(ModelStep step, GroupState next, FuseTableInput input) {
        next.noBurnCause = false;
        input(step, next, input);
    }

    /** Applies an input to {@code next}, a copy of the state. Also explores a crash of the agent after each effect. */
    void input(ModelStep step, GroupState next, FuseTableInput input) {
        int i = step.member();
        InternedValues.Answer answer = interned.ask(w, i, input);
        next.table[i] = answer.table();
        List<FuseEffect> all = answer.effects();
        for (int k = 0; k < all.size(); k++) {
            judge(step, next, effects.execute(next, i, all.get(k)));
            if (k < all.size() - 1 && next.left(FaultKind.CRASH, bounds)) {
                GroupState died = next.copy();
                died.crash(i);
                done(step.diedAfter(k + 1), died);
            }
        }
        if (step.kind() == Kind.SIGNAL && !EpochBits.has(interned.burntOnDisk(next, i), step.epoch())) {
            judge(step, next, "signal returned before the disk knew");
        }
        done(step, next);
    }

    /** Checks the invariants in {@code next}, and reports it as a successor if it differs from the current state. */
    void done(ModelStep step, GroupState next) {
        char[] after = next.pack();
        judge(step, next, StateInvariants.brokenIn(next, interned));
        if (!Arrays.equals(before, after)) {
            steps.step(step.code(), after);
        }
    }

    private void judge(ModelStep step, GroupState next, String rule) {
        if (!rule.isEmpty()) {
            steps.broken(step.code(), next.pack(), rule);
        }
    }
}
