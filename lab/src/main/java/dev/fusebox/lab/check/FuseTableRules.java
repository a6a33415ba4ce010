package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.EpochAdvertisement;
import dev.fusebox.core.fuse.FuseEffect;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.roster.MemberId;
import java.util.List;

/** What a book of epochs makes of an input. There is one right answer, {@link RealFuseTable}; tests give others, which must be found out. */
interface FuseTableRules {
    /** What an input led to. */
    record Outcome(FuseTable after, List<FuseEffect> effects) {
        public Outcome {
            effects = List.copyOf(effects);
        }
    }

    /** The book of a member that knows nothing. */
    FuseTable empty(MemberId self);

    /** One input, and what the owner of a book does after each. The book before is left as it was. */
    Outcome apply(MemberId self, FuseTable before, FuseTableInput input);

    /** What it shows to that peer. */
    EpochAdvertisement show(FuseTable table, MemberId to, boolean reply, long nonce);
}
