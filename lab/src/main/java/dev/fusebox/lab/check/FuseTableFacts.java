package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.EpochFuse;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.FuseTable;
import java.util.List;
import java.util.Optional;

/**
 * What the checker wants to know of a book, read once.
 *
 * @param epoch in force; 0 if none
 * @param state of its fuse; empty if none is in force
 * @param inDoubt whether anything is
 * @param nonce of the question that is open
 * @param acknowledged bit j: member j has acknowledged
 * @param shown by peer: bit e - 1 if epoch e is shown to it
 * @param causeKnown whether somebody who asks late is told why, if it is burnt
 */
record FuseTableFacts(
        int epoch,
        Optional<FuseState> state,
        boolean inDoubt,
        long nonce,
        int acknowledged,
        List<Integer> shown,
        boolean causeKnown) {
    FuseTableFacts {
        shown = List.copyOf(shown);
    }

    static FuseTableFacts of(FuseTable table, FuseTableRules rules, SearchBounds bounds) {
        Optional<EpochFuse> page = table.page(ModelGroup.NAME);
        int acknowledged = 0;
        Integer[] shown = new Integer[bounds.members()];
        for (int j = 0; j < bounds.members(); j++) {
            int peer = j;
            acknowledged |=
                    page.filter(p -> p.hasAcknowledged(ModelGroup.member(peer))).isPresent() ? 1 << j : 0;
            shown[j] = EpochBits.shown(
                    rules.show(table, ModelGroup.member(j), false, 0).epochs());
        }
        return new FuseTableFacts(
                page.map(p -> (int) p.groupEpoch().epoch()).orElse(0),
                page.map(EpochFuse::state),
                table.inDoubt(),
                page.map(p -> p.doubt().nonce()).orElse(0L),
                acknowledged,
                List.of(shown),
                page.flatMap(EpochFuse::cause).isPresent());
    }

    boolean inForce() {
        return epoch > 0;
    }

    boolean is(FuseState wanted) {
        return state.filter(wanted::equals).isPresent();
    }

    /** Whether that epoch is in force and not burnt. */
    boolean holds(int wanted) {
        return epoch == wanted && !is(FuseState.BURNT);
    }
}
