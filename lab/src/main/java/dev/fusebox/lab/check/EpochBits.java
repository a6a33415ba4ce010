package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.PersistedEpochs;
import java.util.List;

/** Sets of epochs as ints: bit e - 1 stands for epoch e. */
final class EpochBits {
    private EpochBits() {}

    static int of(long epoch) {
        return 1 << (epoch - 1);
    }

    static boolean has(int bits, long epoch) {
        return (bits & of(epoch)) != 0;
    }

    static int shown(List<AdvertisedEpoch> epochs) {
        int bits = 0;
        for (AdvertisedEpoch epoch : epochs) {
            bits |= of(epoch.groupEpoch().epoch());
        }
        return bits;
    }

    /** Returns the epochs that are persisted as burnt. */
    static int burnt(PersistedEpochs disk) {
        int bits = 0;
        for (var tombstone : disk.tombstones()) {
            bits |= of(tombstone.epoch());
        }
        for (var kept : disk.epochs()) {
            if (kept.state() == FuseState.BURNT) {
                bits |= of(kept.roster().groupEpoch().epoch());
            }
        }
        return bits;
    }
}
