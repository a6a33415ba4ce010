package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import java.util.List;

/**
 * Keeps repairs, such as the eviction or restart of a failed pod, from harming a group whose members (its pods) are
 * starting. Pure.
 *
 * <p>A member that is starting fails its checks without being broken, so it is not repaired while its init containers
 * run or its startup probe has time. A failed member that still runs may only be slow, and a service such as a
 * replicated database may need it for its quorum. So its repair waits while another member is starting or away. Neither
 * protection holds on a broken node.
 */
public final class StartRule {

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

    /** A member that may still serve gets this long to recover, because it would not serve during a repair. */
    static final int SERVING_WAIT_SECONDS = 600;

    /** Within this time after Fusebox has restarted a pod's containers, the pod's status shows the restart. */
    private static final int STATUS_SECONDS = 10;

    private StartRule() {}

    /** Returns the reasons against a repair that lie in the member's own start. */
    static List<Reason> against(RepairSituation now) {
        Obstacles found = new Obstacles();
        Startup own = now.members().own();
        found.add(Reason.REPAIR_DID_NOT_HELP, repeatsARepair(now));
        if (concernsFailedPodOnWorkingNode(now)) {
            // When the pod keeps crashing and its agent reports no failed check, the application has never worked, or
            // not since its last repair. It is left alone, because more repairs would only use up maxActions.
            found.add(Reason.CRASH_LOOP, own.crashLoop() && isConnectedWithoutFailure(now.evidence()));
            found.add(Reason.MEMBER_STARTING, own.phase() == Startup.Phase.PROTECTED);
        }
        return found.all();
    }

    /** Returns whether the pod has come to a node from which a silent pod was removed, and has never answered either. */
    private static boolean repeatsARepair(RepairSituation now) {
        Evidence.Probes probes = now.evidence().probes();
        return now.removesSilentPod()
                && !now.members().hasServed()
                && probes.failing() > 0
                && !probes.reached()
                && now.history()
                        .filter(history -> history.hasRemovedPredecessorOf(now.spec(), now.pod()))
                        .isPresent();
    }

    /** Returns the reasons why the repair of a member that still runs has to wait for the other members. */
    static List<Reason> waits(RepairSituation now) {
        Obstacles found = new Obstacles();
        if (concernsFailedPodOnWorkingNode(now)
                && (now.pod().containers().start().stage().runs()
                        || now.members().slow())) {
            found.add(Reason.TOO_SOON, !now.pod().command().supervised() && followsUnseenRepair(now));
            found.add(Reason.WITHIN_START_TIME, mayReturnIntact(now));
            found.add(
                    Reason.OTHER_MEMBER_STARTING,
                    now.members().otherAwaySeconds().orElse(OTHER_MEMBER_WAIT_SECONDS) < OTHER_MEMBER_WAIT_SECONDS);
            found.add(
                    Reason.NEEDED_FOR_QUORUM,
                    now.members().slow()
                            && (now.members().holdsQuorum()
                                    || now.members().otherAwaySeconds().isPresent()));
            found.add(
                    Reason.ANSWERS_LATE, now.members().slow() && now.evidence().failedSeconds() < SERVING_WAIT_SECONDS);
        }
        return found.all();
    }

    /**
     * When a service's pod is silent on a node that works, its server may be intact, and be back sooner than a successor
     * could start. So it gets the time of such a start. A marked pod gets none if it can move, because its kubelet keeps
     * putting it back into its Services, where it fails requests.
     */
    private static boolean mayReturnIntact(RepairSituation now) {
        PodFact pod = now.pod();
        boolean movingHelps = pod.mark().isPresent() && !pod.owner().isDaemonSet();
        int startSeconds = Math.min(pod.containers().start().probeSeconds(), SERVING_WAIT_SECONDS);
        return now.spec().isService()
                && now.evidence().selfReport() == SelfReport.NOTHING
                && !movingHelps
                && now.evidence().failedSeconds() < startSeconds;
    }

    /**
     * Returns whether the member stays if a Service has no other ready endpoint, as with a primary. It is slow but
     * answers, and its repair would leave the clients without a server for a whole start.
     */
    public static boolean keepsLastEndpoint(RepairSituation now) {
        return concernsFailedPodOnWorkingNode(now)
                && now.members().slow()
                && now.pod().isReadyByItself();
    }

    /**
     * Returns whether a hung member is repaired even in a storm, in which more than {@code maxUnhealthy} members fail
     * and repairs normally stop. It must have reported its own failure for {@link #STORM_WAIT_SECONDS}, still run, and
     * not be ready. When no other member is healthy, it stays, because the cause is then shared.
     */
    static boolean outlastsStorm(RepairSituation now) {
        return concernsFailedPodOnWorkingNode(now)
                && now.evidence().selfReport() == SelfReport.FAILED
                && now.members().besideHealthySeconds() >= STORM_WAIT_SECONDS
                && now.pod().containers().start().stage().runs()
                && !now.pod().containers().start().ready();
    }

    /**
     * Returns whether these rules apply: the action is on a live pod whose node works, and the pod is not merely
     * restarted because another member has failed.
     */
    private static boolean concernsFailedPodOnWorkingNode(RepairSituation now) {
        return !now.onNode() && !now.isFate() && now.pod().live() && !now.isNodeBroken();
    }

    private static boolean isConnectedWithoutFailure(Evidence evidence) {
        return evidence.selfReport() != SelfReport.FAILED
                && evidence.detachedSeconds().isEmpty();
    }

    /**
     * Returns whether another restart is so recent that its pod may not show as starting yet. Under a short
     * {@code minIntervalSeconds}, the next member would otherwise be repaired without waiting for that start.
     */
    private static boolean followsUnseenRepair(RepairSituation now) {
        return now.history().stream()
                .flatMap(history -> history.current(now.spec(), now.now()).within(STATUS_SECONDS, now.now()))
                .anyMatch(
                        entry -> !entry.id().equals(now.id()) && entry.action().equals("Restart"));
    }
}
