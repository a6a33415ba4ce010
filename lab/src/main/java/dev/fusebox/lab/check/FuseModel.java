package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.FuseState;
import java.util.StringJoiner;

/**
 * The model of a group in which each member runs the agent's fuse table. Steps come from the members
 * ({@link MemberSteps}), the network ({@link NetworkSteps}) and faults ({@link FaultSteps}).
 * {@code docs/develop/fuse-model.md} explains what the model leaves out, and why that hides no violation.
 */
final class FuseModel implements Model {
    private final SearchBounds bounds;
    private final InternedValues interned;
    private final EffectExecutor effects;
    private final StatePredicates predicates;
    private final MemberSteps members;
    private final NetworkSteps network;
    private final FaultSteps faults;
    private final FairnessObligations obligations;

    FuseModel(SearchBounds bounds, FuseTableRules rules) {
        this.bounds = bounds;
        this.interned = new InternedValues(bounds, rules);
        ModelStreams streams = new ModelStreams(interned);
        this.effects = new EffectExecutor(interned, streams);
        this.predicates = new StatePredicates(interned, streams);
        this.members = new MemberSteps(bounds, interned, predicates);
        this.network = new NetworkSteps(bounds, interned, streams);
        this.faults = new FaultSteps(bounds, interned, streams, predicates);
        this.obligations = new FairnessObligations(interned, streams, predicates);
    }

    @Override
    public int width() {
        return GroupState.width(bounds.members());
    }

    @Override
    public char[] initial() {
        GroupState w = new GroupState(bounds.members());
        for (int i = 0; i < w.members; i++) {
            interned.initialize(w, i);
            w.start(i, 1);
        }
        return bounds.formed() ? intact(FaultFreeSteps.after(w.pack(), this)) : w.pack();
    }

    private char[] intact(char[] state) {
        GroupState w = world(state);
        for (int i = 0; i < w.members; i++) {
            if (!interned.facts(w, i).is(FuseState.INTACT)) {
                throw new IllegalStateException("a group that nothing happens to does not form");
            }
        }
        return state;
    }

    @Override
    public void expand(char[] state, Steps steps) {
        StateExpansion expansion = new StateExpansion(state, bounds, interned, effects, steps);
        GroupState w = expansion.world();
        for (int i = 0; i < w.members; i++) {
            if (w.up[i]) {
                members.ofMember(expansion, i);
                faults.ofMember(expansion, i);
            } else {
                faults.restart(expansion, i);
            }
            for (int j = 0; j < w.members; j++) {
                if (i != j) {
                    network.between(expansion, i, j);
                    members.verdicts(expansion, i, j);
                    faults.between(expansion, i, j);
                }
            }
        }
    }

    @Override
    public boolean unsettled(char[] state) {
        GroupState w = world(state);
        for (int e = 1; e <= bounds.epochs(); e++) {
            if (predicates.notificationPending(w, e)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public long owed(char[] state) {
        return obligations.in(world(state));
    }

    @Override
    public long obligation(int step) {
        return ModelStep.of(step).obligation();
    }

    @Override
    public boolean isFault(int step) {
        return ModelStep.of(step).isFault();
    }

    @Override
    public String describe(int step, char[] after) {
        GroupState w = world(after);
        StringJoiner states = new StringJoiner(", ");
        for (int i = 0; i < w.members; i++) {
            FuseTableFacts f = interned.facts(w, i);
            String state =
                    !w.up[i] ? "down" : f.state().map(s -> s + "#" + f.epoch()).orElse("no group");
            states.add("m" + i + " " + state + (f.inDoubt() ? " in doubt" : "") + (w.notified[i] != 0 ? " told" : ""));
        }
        return ModelStep.of(step) + "   [" + states + "]";
    }

    private GroupState world(char[] state) {
        return GroupState.unpack(state, bounds.members());
    }
}
