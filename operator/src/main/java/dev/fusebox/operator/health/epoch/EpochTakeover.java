package dev.fusebox.operator.health.epoch;

import static dev.fusebox.operator.health.model.PodUids.uids;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.job.barrier.CommandBarrier;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.FirstError;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * Lets a new leader of the operator continue a group's running epoch, so that a change of leader does not restart the
 * job.
 *
 * <p>The status stores the epoch's number and state, but not its members. So the new leader waits for the agents to
 * connect, and restores the roster from those that report the epoch. The rules are in operator/DESIGN.md, "Taking over
 * an epoch".
 *
 * @param barrier knows how long the job's processes get between SIGTERM and SIGKILL, which the roster tells the agents
 * @param firstErrors gives the error that ended the epoch with a given number, which the next epoch's roster repeats
 */
public record EpochTakeover(
        CurrentEpoch epoch,
        AgentStates agentStates,
        CommandBarrier barrier,
        LongFunction<Optional<FirstError>> firstErrors) {
    /** Finds the newest epoch, and restores its roster when the wait for its agents has ended. */
    public void update(Evaluation now) {
        adoptLaterEpoch(now.candidates());
        TakeoverWait takeover = epoch.takeover();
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
     * Returns whether the restored roster can stand in for the real one.
     *
     * <p>An epoch is forming until all the members with which it began have connected to each other, and then intact.
     * An intact epoch goes on if an agent reports it, or if an agent has not connected and so may still be in it.
     *
     * <p>When the epoch is still forming and a pod does not report it, the epoch is given up for a new one. Agents do
     * not report with which members it began, so that pod may be one of them, and the job would start without it. That
     * danger is over once any member reports that the epoch has formed.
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
