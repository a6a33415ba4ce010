package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.PodUids.uids;

import dev.fusebox.operator.roster.PodFact;
import java.util.List;

/** Continues an epoch that another leader began, from what its agents report. Not thread-safe. */
final class EpochTakeover {
    private final CurrentEpoch epoch;
    private final GroupTrackers trackers;

    EpochTakeover(CurrentEpoch epoch, GroupTrackers trackers) {
        this.epoch = epoch;
        this.trackers = trackers;
    }

    /** Finds the newest epoch, and restores its roster when the wait for its agents has ended. */
    void update(Evaluation now) {
        adoptLaterEpoch(now.candidates());
        Takeover takeover = trackers.takeover();
        if (!takeover.isDone()
                && takeover.tryEnd(epoch.spec().key(), epoch.life(), uids(now.candidates()), now.nowNanos())
                && epoch.phase().hasEpoch()) {
            epoch.restore(EpochMembers.reported(epoch.number(), epoch.spec(), now.candidates(), epoch.reports()::of));
        }
    }

    /**
     * Adopts a later epoch that agents report, so that no number is used twice. The stored status is behind if the last
     * leader could not write it, or if it was restored from a backup.
     */
    private void adoptLaterEpoch(List<PodFact> candidates) {
        long newest = trackers.agentStates()
                .newestEpoch(uids(candidates), epoch.spec().key());
        if (newest > epoch.number()) {
            epoch.adopt(newest);
        }
    }
}
