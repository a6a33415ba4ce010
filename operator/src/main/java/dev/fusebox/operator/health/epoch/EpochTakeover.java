package dev.fusebox.operator.health.epoch;

import static dev.fusebox.operator.health.model.PodUids.uids;

import dev.fusebox.operator.health.barrier.CommandBarrier;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.FirstError;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/** Continues an epoch that another leader began, from what its agents report. */
public record EpochTakeover(
        CurrentEpoch epoch,
        AgentStates agentStates,
        CommandBarrier barrier,
        LongFunction<Optional<FirstError>> firstErrors) {
    /** Finds the newest epoch, and restores its roster when the wait for its agents has ended. */
    public void update(Evaluation now) {
        adoptLaterEpoch(now.candidates());
        Takeover takeover = epoch.takeover();
        if (!takeover.isDone()
                && takeover.tryEnd(epoch.spec().key(), epoch.life(), uids(now.candidates()), now.nowNanos())
                && epoch.phase().hasEpoch()) {
            restoreRoster(now.candidates());
            if (!canGoOn(now.candidates())) {
                epoch.giveUp();
            }
        }
    }

    private void restoreRoster(List<PodFact> candidates) {
        EpochMembers members = EpochMembers.reported(epoch.number(), epoch.spec(), candidates, epoch.reports()::of);
        members.announce(firstErrors.apply(epoch.number() - 1), Optional.empty());
        members.longestGrace(barrier.longestGraceMilliseconds(candidates));
        epoch.restore(members);
    }

    /**
     * Returns whether the restored roster can stand in for the real one. Agents do not report an epoch's first members,
     * so any pod that lacks a forming epoch may be one, and the epoch would become intact without it. An intact epoch
     * that no agent holds is over.
     */
    private boolean canGoOn(List<PodFact> candidates) {
        Set<String> holders = epoch.members().uids();
        if (epoch.fuse() == Fuse.INTACT) {
            return !holders.isEmpty() || epoch.takeover().missedAnAgent();
        }
        return holders.containsAll(uids(candidates)) || holders.stream().anyMatch(epoch.reports()::hasFormed);
    }

    /**
     * Adopts a later epoch that agents report, so that no number is used twice. The stored status is behind if the last
     * leader could not write it, or if it was restored from a backup.
     */
    private void adoptLaterEpoch(List<PodFact> candidates) {
        long newest = agentStates.newestEpoch(uids(candidates), epoch.spec().key());
        if (newest > epoch.number()) {
            epoch.adopt(newest);
        }
    }
}
