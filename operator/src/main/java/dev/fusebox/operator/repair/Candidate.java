package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.RepairSituation;
import dev.fusebox.operator.rules.ReplacementSituation;
import dev.fusebox.operator.rules.Situation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Follows one possible repair, such as the eviction of a failed pod or the taint of its node, for as long as the
 * planner considers it. At each review of the group, the rules for repairs are asked anew whether the action is
 * allowed. If it is, the repair worker attempts it at the API server, where it can still be refused.
 *
 * <p>This class remembers the result of the last attempt, when to try again, and which obstacles users have been shown
 * in the status and in events. The rules do not depend on this memory, so a new leader can do without it.
 */
final class Candidate {
    /**
     * An obstacle must last this long to cause an event, or to replace the one in the status. Obstacles that pass
     * sooner are only stages on the way to the repair or to another obstacle.
     */
    private static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The obstacles that pass by themselves within a minute. */
    private static final Set<Reason> TRANSIENT_REASONS =
            Set.of(Reason.WARMING_UP, Reason.LOOP_LATE, Reason.READ_NOT_FRESH);

    /** Since when a failure has called for the action without it being done. */
    private final Since wanted = new Since();
    /** The blocked decisions for which an event was sent, so that none is sent twice. */
    private final Set<Decision> announced = new HashSet<>();

    private Situation situation;
    /** The rules' first obstacle at the last review. */
    private Optional<Reason> byRules = Optional.empty();
    /** How the worker's last attempt ended. It is forgotten when the rules object, or call for another repair. */
    private Optional<Result> byWorker = Optional.empty();

    private Retry retry = new Retry();
    /** The decision of the last review, which has been the same since {@link #changedNanos}. */
    private Optional<Decision> latest = Optional.empty();
    /** The decision that the status shows. It follows {@link #latest} after {@link #SETTLED_NANOS}. */
    private Optional<Decision> shown = Optional.empty();

    private long changedNanos;

    /** Whether a used-up maxActions has been the only lasting obstacle, and still is one. */
    private boolean awaitsBudget;
    /** Whether the planner has dropped this candidate. The worker's thread reads it. */
    private volatile boolean withdrawn;
    /**
     * Whether the action removes a pod for a job's recovery ({@code remediation.replace}), and the rules for recovery
     * have no reason left to delay it. The worker's thread reads it.
     */
    private volatile boolean removes;

    Candidate(Situation first) {
        situation = first;
    }

    /**
     * Asks the rules about the present situation. Returns an event if an obstacle has lasted and has not been
     * announced. A spec that asks for no repairs causes no event.
     */
    Optional<HealthEvent> update(Situation now, long nowNanos) {
        byRules = now.blockedBy();
        if (byRules.isPresent() || !now.isSameRepairAs(situation)) {
            byWorker = Optional.empty();
            retry = new Retry();
        }
        if ((now.isForced() && !situation.isForced())
                || (now instanceof RepairSituation) != (situation instanceof RepairSituation)) {
            // When the action has become a forced deletion, or remediation.replace has taken it over or given it back,
            // the status must not keep the obstacle of the earlier action.
            shown = Optional.empty();
        }
        situation = now;
        List<Reason> obstacles = now.obstacles();
        awaitsBudget = obstacles.contains(Reason.BUDGET_EXHAUSTED)
                && (awaitsBudget
                        || Set.of(Reason.BUDGET_EXHAUSTED, Reason.TOO_SOON).containsAll(obstacles));
        wanted.update(now.isWanted() && !is(Result.DONE), nowNanos);
        removes = now instanceof ReplacementSituation replacement
                && replacement.removal().obstacles().isEmpty();
        Decision decision = new Decision(
                now.pod().uid(), now.pod().name(), now.action(), byRules.or(() -> byWorker.flatMap(Result::blockedBy)));
        changedNanos = latest.equals(Optional.of(decision)) ? changedNanos : nowNanos;
        latest = Optional.of(decision);
        // When the replacement of a pod that still answers is refused, the job restarts in its old pods at once. The
        // obstacle would never last long enough to be shown, so it is shown immediately.
        boolean skipped = removes && !now.replacesLostPod() && !isComing();
        boolean settled = skipped || nowNanos - changedNanos >= SETTLED_NANOS;
        shown = settled || shown.isEmpty() || is(Result.DONE) ? latest : shown;
        return decision.blockedBy()
                .filter(reason -> reason != Reason.MODE_OBSERVE && !reason.isUnasked())
                .filter(reason -> settled && announced.add(decision))
                .map(reason -> new HealthEvent.ActionSkipped(now.action(), reason.text(), reason.message()));
    }

    /**
     * Returns the work for the worker, if the action is allowed and its back-off is over. The worker gives that work up
     * if the candidate is withdrawn, or {@link #removes} turns false, before the request is sent.
     */
    Optional<Task> task(long nowNanos) {
        boolean planned = removes;
        return isOpen() && retry.isDue(nowNanos)
                ? Optional.of(new Task.Repair(situation, nowNanos, () -> withdrawn || (planned && !removes)))
                : Optional.empty();
    }

    /**
     * Stops an attempt that is under way. When the API server is slow, a member can come back between the plan and the
     * request, and must then not be repaired.
     */
    void withdraw() {
        withdrawn = true;
    }

    /** Returns whether the rules allow the action, and the status does not show a refusal of its last attempt. */
    boolean isDue() {
        boolean refused =
                shown().blockedBy().isPresent() && shown().blockedBy().equals(byWorker.flatMap(Result::blockedBy));
        return isOpen() && !refused;
    }

    /**
     * Returns whether the action is done, or has no obstacle but one that passes by itself within a minute. After a dry
     * run it returns false, because the action will not be carried out.
     */
    boolean isComing() {
        return !is(Result.DRY_RUN)
                && byRules.or(() -> byWorker.flatMap(Result::blockedBy))
                        .map(TRANSIENT_REASONS::contains)
                        .orElse(true);
    }

    boolean isUnderWay() {
        return isComing() && !is(Result.DONE);
    }

    /**
     * Returns whether the rules allow the action, and it still has to be attempted. The forced deletion of a pod that a
     * job has given up as lost is repeated even after it has succeeded: it sets the pod's phase to Failed, and a live
     * kubelet may set the phase back before any review has seen it.
     */
    private boolean isOpen() {
        boolean repeats = situation.replacesLostPod() && situation.isForced();
        return byRules.isEmpty() && (repeats || !is(Result.DONE)) && !is(Result.DRY_RUN);
    }

    /** Records how an attempt ended. When another repair is called for by now, the result is ignored. */
    void ended(Task.Repair task, Result result, long nowNanos) {
        boolean current = task.situation().isSameRepairAs(situation);
        byWorker = Optional.of(result).filter(known -> current);
        retry.attempted(nowNanos);
    }

    /** Returns the decision if it blocks a repair that has been wanted for so long that the group needs a person. */
    Optional<Decision> blockedForLong(long nowNanos) {
        return latest.filter(decision -> decision.blockedBy()
                .filter(reason -> wanted.hasLasted(RepairStalls.secondsUntilStall(reason), nowNanos))
                .isPresent());
    }

    boolean awaitsBudget() {
        return awaitsBudget;
    }

    boolean isForLivePod() {
        return situation.pod().live();
    }

    Decision shown() {
        return shown.orElseThrow();
    }

    /** Returns whether users were told that the action will not come: it was a dry run, or maxActions is used up. */
    boolean isAbandoned() {
        return is(Result.DRY_RUN)
                || (announced.contains(shown()) && byRules.equals(Optional.of(Reason.BUDGET_EXHAUSTED)));
    }

    private boolean is(Result result) {
        return byWorker.equals(Optional.of(result));
    }
}
