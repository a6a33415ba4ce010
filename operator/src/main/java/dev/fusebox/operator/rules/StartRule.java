package dev.fusebox.operator.rules;

import dev.fusebox.operator.rules.Evidence.SelfReport;
import java.util.List;

/** A repair stops no member that is starting, and none that a service may need while another member starts. */
public final class StartRule {
    /** How long beyond patienceSeconds a member without a startup probe may take to start before that is reported. */
    public static final int DOUBT_SECONDS = 600;

    /**
     * The longest time for which the repair of a member that still runs waits while another member is starting or away.
     * The wait must end, because the starting member may need the hung one to finish its start.
     */
    private static final int OTHER_MEMBER_WAIT_SECONDS = 600;

    /**
     * After a member has reported its own failure for this long, it is repaired even though more than maxUnhealthy
     * members fail, because two hung members would otherwise protect each other for good.
     */
    private static final int STORM_WAIT_SECONDS = 600;

    /** By this time after a repair, the pod's status shows it. */
    private static final int STATUS_SECONDS = 10;

    private StartRule() {}

    /** Returns what protects the member itself. */
    static List<Reason> against(RepairSituation now) {
        Obstacles found = new Obstacles();
        Startup own = now.members().own();
        if (isOnWorkingNode(now)) {
            // A repair has not helped, or the application has never worked. More repairs would only spend maxActions.
            found.add(Reason.CRASH_LOOP, own.crashLoop() && isOnlyHeard(now.evidence()));
            found.add(Reason.MEMBER_STARTING, own.phase() == Startup.Phase.PROTECTED);
        }
        return found.all();
    }

    /** Returns what the repair of a member whose application still runs has to wait for. */
    static List<Reason> waits(RepairSituation now) {
        Obstacles found = new Obstacles();
        if (isOnWorkingNode(now) && now.pod().containers().start().stage().runs()) {
            found.add(Reason.TOO_SOON, !now.pod().command().supervised() && followsUnseenRepair(now));
            found.add(
                    Reason.OTHER_MEMBER_STARTING,
                    now.members().otherAwaySeconds().orElse(OTHER_MEMBER_WAIT_SECONDS) < OTHER_MEMBER_WAIT_SECONDS);
            found.add(Reason.NEEDED_FOR_QUORUM, now.members().holdsQuorum());
        }
        return found.all();
    }

    /**
     * Returns whether the member has hung for so long that maxUnhealthy no longer holds its repair back. Two hung
     * members would otherwise protect each other for good. If all members fail, the cause is shared, and they stay.
     */
    static boolean outlastsStorm(RepairSituation now) {
        return isOnWorkingNode(now)
                && now.evidence().selfReport() == SelfReport.FAILED
                && now.members().besideHealthySeconds() >= STORM_WAIT_SECONDS
                && now.pod().containers().start().stage().runs()
                && !now.pod().containers().start().ready();
    }

    private static boolean isOnWorkingNode(RepairSituation now) {
        return !now.onNode() && !now.isFate() && now.pod().live() && !now.isNodeBroken();
    }

    /** Returns whether the member's agent is attached, and reports no failure. */
    private static boolean isOnlyHeard(Evidence evidence) {
        return evidence.selfReport() != SelfReport.FAILED
                && evidence.detachedSeconds().isEmpty();
    }

    /** Under a short minIntervalSeconds, the last repair's pod may not show as starting yet. */
    private static boolean followsUnseenRepair(RepairSituation now) {
        return now.history().stream()
                .flatMap(history -> history.current(now.spec(), now.now()).within(STATUS_SECONDS, now.now()))
                .anyMatch(
                        entry -> !entry.id().equals(now.id()) && entry.action().equals("Restart"));
    }
}
