package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.PodUids.uids;

import dev.fusebox.operator.roster.PodFact;
import java.util.List;
import java.util.Set;

/** Begins a group's next epoch when its members are ready, and records when it is intact. Not thread-safe. */
final class EpochFormation {
    private final CurrentEpoch epoch;
    private final GroupTrackers trackers;
    private Set<String> lastReady = Set.of();
    private long lastChangeNanos;

    EpochFormation(CurrentEpoch epoch, GroupTrackers trackers, long nowNanos) {
        this.epoch = epoch;
        this.trackers = trackers;
        this.lastChangeNanos = nowNanos;
    }

    /** Restarts the time in which pods may become ready for the next epoch. */
    void burnt(long nowNanos) {
        lastChangeNanos = nowNanos;
    }

    /** Moves the group on to its next phase if it is time, or records what it waits for. */
    void advance(Evaluation now) {
        trackers.barrier().update(now.pods(), epoch.number(), currentMembers(), now.nowNanos(), now.wall());
        WaitReason waiting = trackers.waiting();
        switch (epoch.phase()) {
            case TAKING_OVER -> waiting.on("the agents to connect to the operator's new leader");
            case GATHERING -> gather(now);
            case FORMING -> becomeIntact();
            case INTACT -> {}
            case AWAITING_RESUME -> waiting.onResume();
            case REPLACING_PODS -> waiting.on("the surviving pods to be replaced, because fate is RestartPods");
        }
        if (epoch.phase().hasEpoch()) {
            trackers.barrierMessages().members(epoch.members().uids(), now.pods());
        }
    }

    private Set<String> currentMembers() {
        return epoch.phase().hasEpoch() ? epoch.members().uids() : Set.of();
    }

    private void gather(Evaluation now) {
        GroupPods pods = now.pods();
        long nowNanos = now.nowNanos();
        if (pods.isIdle()) {
            // The job has completed or is suspended, so the group no longer counts as burnt.
            epoch.giveUp();
        }
        int minMembers = epoch.spec().minMembers();
        NextEpoch next = NextEpoch.of(epoch.spec(), pods, epoch.eligibility(nowNanos), trackers.barrier());
        boolean settled = settle(next, pods, nowNanos);
        boolean tooFewOut = epoch.members().leavesTooFewOut(uids(pods.candidates()), uids(next.members()), minMembers);
        boolean mayBegin = trackers.persisted().mayBegin(epoch.life(), epoch.burntNanos(), tooFewOut, nowNanos);
        WaitReason waiting = trackers.waiting();
        if (!next.awaited().isEmpty() || next.ready().size() < minMembers) {
            waiting.onPods(pods.selected(), next);
        } else if (!mayBegin && trackers.persisted().isOverdue(nowNanos)) {
            waiting.on("the API server to store the group's status, which the next epoch needs");
        } else if (!mayBegin || !settled || next.isTooSoon()) {
            waiting.on("the next epoch to begin");
        } else {
            begin(next.members(), tooFewOut, nowNanos);
            return;
        }
        now.pushes().addAll(trackers.barrierMessages().update(epoch.number(), waiting.what(), next, pods, nowNanos));
    }

    /** Records which pods are ready, and returns whether the next epoch need not wait for the others. */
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
        trackers.persisted().epochBegins(tooFewOut);
        trackers.podFacts().epochBegins();
        trackers.barrierMessages().epochBegins();
        trackers.waiting().forms(nowNanos);
        int graceMilliseconds = trackers.barrier().begins(first);
        IncidentTracker incidents = trackers.incidents();
        epoch.members().announce(incidents.firstError(epoch.number() - 1), incidents.blame(), graceMilliseconds);
    }

    private void becomeIntact() {
        if (epoch.members().firstMembers().stream().allMatch(epoch.reports()::isIntact)) {
            epoch.becomeIntact();
            trackers.waiting().on("");
        }
    }
}
