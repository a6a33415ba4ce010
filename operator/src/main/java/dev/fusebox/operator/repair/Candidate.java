package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.RepairSituation;
import dev.fusebox.operator.rules.ReplacementSituation;
import dev.fusebox.operator.rules.Situation;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** One possible action: the worker's attempts at it, and what users have been told. No rule depends on this memory. */
final class Candidate {
    /** A reason that comes and goes within this time was only on the way to another one. */
    private static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Set<Reason> PASSING = Set.of(Reason.WARMING_UP, Reason.LOOP_LATE, Reason.READ_NOT_FRESH);

    private final Since wanted = new Since();
    private final Set<Decision> announced = new HashSet<>();
    private Situation situation;
    private Optional<Reason> byRules = Optional.empty();
    private Optional<Result> byWorker = Optional.empty();
    private Retry retry = new Retry();
    private Optional<Decision> latest = Optional.empty();
    private Optional<Decision> shown = Optional.empty();
    private long changedNanos;
    private volatile boolean withdrawn;
    private volatile boolean removes;

    Candidate(Situation first) {
        situation = first;
    }

    /** Asks the rules. Returns an event if a reason against the action has lasted, and is new. */
    Optional<HealthEvent> update(Situation now, long nowNanos) {
        byRules = now.blockedBy();
        if (byRules.isPresent() || !now.isSameRepairAs(situation)) {
            byWorker = Optional.empty();
            retry = new Retry();
        }
        if ((now.isForced() && !situation.isForced())
                || (now instanceof RepairSituation) != (situation instanceof RepairSituation)) {
            // The obstacles that were shown are those of another action.
            shown = Optional.empty();
        }
        situation = now;
        wanted.update(now.isWanted() && !is(Result.DONE), nowNanos);
        removes = now instanceof ReplacementSituation replacement
                && replacement.removal().doubts().isEmpty();
        Decision decision = new Decision(
                now.pod().uid(), now.pod().name(), now.action(), byRules.or(() -> byWorker.flatMap(Result::blockedBy)));
        changedNanos = latest.equals(Optional.of(decision)) ? changedNanos : nowNanos;
        latest = Optional.of(decision);
        // A step that is refused is skipped at once, so its reason has no time to last.
        boolean givenUp = removes && !now.replacesLostPod() && !isComing();
        boolean settled = givenUp || nowNanos - changedNanos >= SETTLED_NANOS;
        shown = settled || shown.isEmpty() || is(Result.DONE) ? latest : shown;
        return decision.blockedBy()
                .filter(reason -> reason != Reason.MODE_OBSERVE && reason != Reason.NO_ACTION_CONFIGURED)
                .filter(reason -> settled && announced.add(decision))
                .map(reason -> new HealthEvent.ActionSkipped(now.action(), reason.text(), reason.message()));
    }

    Optional<Job> job(long nowNanos) {
        boolean planned = removes;
        return isOpen() && retry.isDue(nowNanos)
                ? Optional.of(new Job.Repair(situation, nowNanos, () -> withdrawn || (planned && !removes)))
                : Optional.empty();
    }

    /** Stops an attempt that is under way. With a slow API server, a member can come back between plan and request. */
    void withdraw() {
        withdrawn = true;
    }

    /** Returns whether the rules allow the action, and the status does not show a refusal of its last attempt. */
    boolean isDue() {
        boolean refused =
                shown().blockedBy().isPresent() && shown().blockedBy().equals(byWorker.flatMap(Result::blockedBy));
        return isOpen() && !refused;
    }

    /** Returns whether the action is done, or has no obstacle but one that passes by itself within a minute. */
    boolean isComing() {
        return !is(Result.DRY_RUN)
                && byRules.or(() -> byWorker.flatMap(Result::blockedBy))
                        .map(PASSING::contains)
                        .orElse(true);
    }

    boolean isUnderWay() {
        return isComing() && !is(Result.DONE);
    }

    /** A live kubelet may undo the phase that a forced deletion has set, before any review has seen it. */
    private boolean isOpen() {
        boolean repeats = situation.replacesLostPod() && situation.isForced();
        return byRules.isEmpty() && (repeats || !is(Result.DONE)) && !is(Result.DRY_RUN);
    }

    void ended(Job.Repair job, Result result, long nowNanos) {
        boolean current = job.situation().isSameRepairAs(situation);
        byWorker = Optional.of(result).filter(known -> current);
        retry.attempted(nowNanos);
    }

    /** Returns the decision if it blocks a repair that has been wanted for too long. */
    Optional<Decision> blockedForLong(long nowNanos) {
        return latest.filter(decision ->
                decision.blockedBy().isPresent() && wanted.hasLasted(RepairStalls.BLOCKED_SECONDS, nowNanos));
    }

    boolean isForLivePod() {
        return situation.pod().live();
    }

    Decision shown() {
        return shown.orElseThrow();
    }

    /** Returns whether users were told that the action will not come. */
    boolean isAbandoned() {
        return is(Result.DRY_RUN)
                || (announced.contains(shown()) && byRules.equals(Optional.of(Reason.BUDGET_EXHAUSTED)));
    }

    private boolean is(Result result) {
        return byWorker.equals(Optional.of(result));
    }
}
