package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.Rerun;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** The group's budget allows the action, the operator sees well, and the kubelet has had its time. */
public final class TimingRule {
    /** By this time after a burn it is known how the failed member ended. One that has finished causes no restart. */
    public static final int FATE_SECONDS = 5;

    /** After this many restarts of the container that ended, the kubelet's back-off counts against the patience. */
    private static final int KUBELET_RESTARTS = 3;

    /** A liveness probe may begin to fail this long before the agent reports its own check as failed. */
    private static final int LIVENESS_LEAD_SECONDS = 20;

    /** The time that init containers are assumed to take. Their first run, on an empty volume, says little of the next. */
    private static final int INIT_SECONDS = 300;

    /** These also apply while agents are on their way to a new leader, or it has not watched the Leases for long. */
    private static final Set<Reason> LACK_OF_EVIDENCE =
            Set.of(Reason.NO_QUORUM, Reason.ONE_ZONE_ONLY, Reason.CHANNEL_UNKNOWN, Reason.OPERATOR_MAY_BE_CUT_OFF);

    private TimingRule() {}

    /** Returns the warm-up in the place of a reason that it may cause, and whose advice would then mislead. */
    static Reason orWarmUp(Reason reason, Situation now) {
        return isWarmingUp(now) && LACK_OF_EVIDENCE.contains(reason) ? Reason.WARMING_UP : reason;
    }

    private static boolean isWarmingUp(Situation now) {
        return now.cluster().leadingSeconds() < Limits.WARM_UP_SECONDS;
    }

    static List<Reason> against(Situation now) {
        Obstacles found = new Obstacles();
        RemediationPolicy policy = now.policy();
        Instant time = now.now();
        found.add(Reason.LEDGER_UNKNOWN, now.history().isEmpty());
        now.history()
                .map(stored -> stored.current(now.spec(), time))
                .filter(history -> !now.isCounted(history))
                .ifPresent(history -> {
                    history.againstBudget(policy, time).ifPresent(reason -> found.add(reason, true));
                    found.add(
                            Reason.TOO_SOON,
                            history.within(policy.minIntervalSeconds(), time)
                                    .findAny()
                                    .isPresent());
                });
        found.add(Reason.WARMING_UP, isWarmingUp(now));
        found.add(Reason.LOOP_LATE, now.cluster().loopLate());
        return found.all();
    }

    /**
     * Returns whether a liveness probe that fails too would start the application again before the repair could. The
     * kubelet runs no init container for that.
     */
    private static boolean isKubeletQuicker(RepairSituation now) {
        Rerun rerun = now.pod().containers().start().rerun();
        long leftSeconds = rerun.livenessSeconds() - now.evidence().failedSeconds();
        long graceSeconds = now.action().kind() == Action.Kind.RESTART
                ? 0
                : now.pod().command().gracePeriodSeconds();
        return now.evidence().selfReport() == Evidence.SelfReport.FAILED
                && now.pod().containers().start().stage().runs()
                && !now.isNodeBroken()
                && leftSeconds > 0
                && leftSeconds <= LIVENESS_LEAD_SECONDS + graceSeconds + (rerun.runsInit() ? INIT_SECONDS : 0);
    }

    /** Returns what the repair of a pod still waits for. */
    static List<Reason> waits(RepairSituation now) {
        Obstacles found = new Obstacles();
        if (!now.onNode()) {
            boolean restarts = now.pod().containers().comingBack().orElse(KUBELET_RESTARTS) < KUBELET_RESTARTS;
            int patienceSeconds = now.isFate() ? FATE_SECONDS : now.policy().patienceSeconds();
            found.add(Reason.KUBELET_RESTARTS, restarts && !now.isFate() && !now.isNodeBroken());
            found.add(Reason.WITHIN_PATIENCE, now.evidence().failedSeconds() < patienceSeconds);
            found.add(Reason.LIVENESS_PROBE_FIRST, isKubeletQuicker(now));
            found.add(Reason.WITHIN_FENCE_TIME, now.isForced() && now.evidence().silence() != Evidence.Silence.FENCED);
        }
        return found.all();
    }
}
