package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.EpochAdvertisement;
import dev.fusebox.core.fuse.FuseEffect;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.roster.MemberId;
import java.util.List;

/**
 * The transition function of a fuse table. {@link RealFuseTable} is the correct one; tests supply broken ones, which
 * the checker must reject.
 */
interface FuseTableRules {
    /** The table after an input, and the effects that the input produced. */
    record Outcome(FuseTable after, List<FuseEffect> effects) {
        public Outcome {
            effects = List.copyOf(effects);
        }
    }

    /** Returns the table of a member that knows no epoch. */
    FuseTable empty(MemberId self);

    /** Applies an input, followed by the calls that a member makes after each input. Does not modify {@code before}. */
    Outcome apply(MemberId self, FuseTable before, FuseTableInput input);

    /** Returns the advertisement that the table produces for a peer. */
    EpochAdvertisement show(FuseTable table, MemberId to, boolean reply, long nonce);
}
