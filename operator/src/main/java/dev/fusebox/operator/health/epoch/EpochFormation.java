package dev.fusebox.operator.health.epoch;

import static dev.fusebox.operator.health.model.PodUids.uids;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.input.OldAgents;
import dev.fusebox.operator.health.job.barrier.BarrierMessages;
import dev.fusebox.operator.health.job.barrier.CommandBarrier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Starts a group's next epoch, at first and after each failure. It waits until enough pods are ready, and no process of
 * the last epoch can still run; {@link CommandBarrier} judges the processes. It normally also waits until the group's
 * status records the end of the last epoch, because otherwise an old and a new leader of the operator could each start
 * a part of the group.
 *
 * <p>The new epoch is forming while its members connect to each other, and becomes intact once all the members with
 * which it began report that they have. While the group waits, this class records the reason for the status, and sends
 * it to the pods. Not thread-safe.
 */
public final class EpochFormation {
    private final CurrentEpoch epoch;
    private final CommandBarrier barrier;

    private final BarrierMessages barrierMessages;
    private final OldAgentCommands oldCommands;
    private final WaitReason waiting;
    private Set<String> lastReady = Set.of();
    /** When the set of ready pods last changed, or the last epoch ended. */
    private long lastChangeNanos;

    private int lacking;

    public EpochFormation(
            CurrentEpoch epoch, AgentStates agentStates, OldAgents oldAgents, CommandBarrier barrier, long nowNanos) {
        this.epoch = epoch;
        this.barrier = barrier;
        this.barrierMessages = new BarrierMessages(agentStates);
        this.oldCommands = new OldAgentCommands(oldAgents, agentStates, barrier.fence());
        this.waiting = new WaitReason(new AbsenceReason(agentStates, epoch.number() > 0), nowNanos);
        this.lastChangeNanos = nowNanos;
    }

    public WaitReason waiting() {
        return waiting;
    }

    /**
     * Returns how many pods had yet to become ready, or to end their commands, when the group last tried to begin an
     * epoch. Changes to fewer pods cannot let it begin, so the group's evaluation can be put off.
     */
    public int lacking() {
        return lacking;
    }

    public void reattached(String uid) {
        barrierMessages.reattached(uid);
    }

    /**
     * Records that a failure has ended the epoch. This restarts the short wait for further pods to become ready, so
     * that they begin the next epoch together.
     */
    public void burnt(long nowNanos) {
        lastChangeNanos = nowNanos;
    }

    /**
     * Moves the group on to its next phase if it is time, or records what it waits for.
     *
     * @param otherWait gives the text of anything else that the next epoch must wait for; called once, after the
     *     barrier has been updated
     */
    public void advance(Evaluation now, Supplier<Optional<String>> otherWait) {
        barrier.update(now);
        oldCommands.update(now.pods(), epoch.spec().key());
        Optional<String> awaited = otherWait.get();
        switch (epoch.phase()) {
            case TAKING_OVER -> waiting.on("the agents to connect to the operator's new leader");
            case GATHERING -> gather(now, awaited);
            case FORMING -> becomeIntact();
            case INTACT -> {}
            case AWAITING_RESUME -> waiting.onResume();
            case REPLACING_PODS -> waiting.on("the surviving pods to be replaced, because fate is RestartPods");
        }
        if (epoch.phase().hasEpoch()) {
            barrierMessages.members(epoch.members().uids(), now.pods());
        }
    }

    /**
     * Begins the next epoch if nothing holds it up, and otherwise records the first thing that does. Three brief waits
     * share one text: for a status write that is not overdue, for further pods to become ready, and for the pause that
     * lets the exits caused by the last failure pass.
     */
    private void gather(Evaluation now, Optional<String> recoveryWait) {
        GroupPods pods = now.pods();
        long nowNanos = now.nowNanos();
        if (pods.isIdle()) {
            // When no pod is meant to run, the job has completed or is suspended, so the group stops showing in its
            // status that its last epoch has failed.
            epoch.giveUp();
        }
        int minMembers = pods.minMembers();
        NextEpoch next = NextEpoch.of(epoch.spec(), pods, epoch.eligibility(nowNanos), barrier);
        lacking = Math.max(minMembers - next.ready().size(), next.awaited().size());
        boolean settled = settle(next, pods, nowNanos);
        // The next epoch normally waits for the status write, so that a second leader of the operator cannot begin a
        // rival epoch with the pods that this one leaves out. When those are fewer than minMembers, they cannot form an
        // epoch, so an overdue write is not waited for.
        boolean tooFewOut = epoch.members().leavesTooFewOut(uids(pods.candidates()), uids(next.members()), minMembers);
        boolean mayBegin = epoch.persisted().mayBegin(epoch.life(), epoch.burntNanos(), tooFewOut, nowNanos);
        Optional<String> otherWait = recoveryWait.or(() -> oldCommands.awaited(next.readyUids()));
        if (!next.awaited().isEmpty() || next.ready().size() < minMembers) {
            waiting.onPods(pods.selected(), minMembers, next, epoch.number() > 0);
        } else if (otherWait.isPresent()) {
            waiting.on(otherWait.get());
        } else if (!mayBegin && epoch.persisted().isOverdue(nowNanos)) {
            waiting.on("the API server to store the group's status, which the next epoch needs");
        } else if (!mayBegin || !settled || next.isTooSoon()) {
            waiting.on("the next epoch to begin");
        } else {
            begin(next.members(), tooFewOut, nowNanos);
            return;
        }
        now.pushes()
                .addAll(barrierMessages.update(
                        epoch.spec(), epoch.number(), waiting.what(), next.awaited(), oldCommands.mustExit(), now));
    }

    /**
     * Records which pods are ready, and returns whether the next epoch need not wait for the others. It waits briefly
     * for those that are likely to come, so that they begin together.
     */
    private boolean settle(NextEpoch next, GroupPods pods, long nowNanos) {
        Set<String> ready = next.readyUids();
        if (!ready.equals(lastReady)) {
            lastReady = ready;
            lastChangeNanos = nowNanos;
        }
        return next.eligibility().isSettled(pods.selected(), lastReady, lastChangeNanos);
    }

    private void begin(List<PodFact> first, boolean tooFewOut, long nowNanos) {
        epoch.begin(first);
        lastReady = Set.of();
        epoch.persisted().epochBegins(tooFewOut);

        barrierMessages.epochBegins();
        waiting.forms(nowNanos);

        epoch.members().longestGrace(barrier.longestGraceMilliseconds(first));
    }

    private void becomeIntact() {
        if (epoch.members().firstMembers().stream().allMatch(epoch.reports()::isIntact)) {
            epoch.becomeIntact();
            waiting.on("");
        }
    }
}
