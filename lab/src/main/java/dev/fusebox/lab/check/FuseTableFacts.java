package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.EpochFuse;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.FuseTable;
import java.util.List;
import java.util.Optional;

/**
 * The properties of a fuse table that the checker needs, computed once.
 *
 * @param epoch the current epoch; 0 if there is none
 * @param state the state of the current epoch's fuse; empty if there is no epoch
 * @param inDoubt whether any epoch is in doubt
 * @param nonce the nonce of the pending validation request
 * @param acknowledged bit j is set if member j has acknowledged the epoch
 * @param shown indexed by peer: bit e - 1 is set if epoch e is advertised to that peer
 * @param causeKnown whether the cause of a burn is still available for later queries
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
        Optional<EpochFuse> page = table.fuse(ModelGroup.NAME);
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

    /** Returns whether the given epoch is the current one and is not burnt. */
    boolean holds(int wanted) {
        return epoch == wanted && !is(FuseState.BURNT);
    }
}
