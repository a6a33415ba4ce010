package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ProbeJudge;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Vote;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides from the agents' reports which pods may be members now. Pure; keeps nothing between evaluations.
 *
 * @param group the group's key
 * @param epoch the current epoch
 * @param burntNanos when the operator learnt of the last burn
 * @param cases the open cases
 * @param nowNanos monotonic
 */
record MemberEligibility(
        String group,
        long epoch,
        Fuse fuse,
        long burntNanos,
        List<Case> cases,
        AgentStates agentStates,
        long nowNanos) {
    /** Pods join the first revision if they become ready within this time of each other. */
    private static final long SETTLE_NANOS = 2_000_000_000L;

    /** A message that arrives this long after a burn was not sent before it. */
    private static final long IN_FLIGHT_NANOS = 2_000_000_000L;

    /** A killed pod is back within this time, unless the kubelet backs off. */
    private static final long RETURN_NANOS = 5_000_000_000L;

    /**
     * Returns whether the pod may be in the first revision: its agent is attached, knows of the last burn and is
     * reachable, and its application has neither failed nor finished.
     */
    boolean mayForm(PodFact pod) {
        return agentStates.isAttached(pod.uid()) && isEligible(pod.uid());
    }

    /** Returns whether the pod may join a later revision. If the pod is running, its agent need not be attached yet. */
    boolean mayJoin(PodFact pod) {
        return (agentStates.isAttached(pod.uid()) || pod.running())
                && isEligible(pod.uid())
                && !mayStillFail(pod.uid());
    }

    /**
     * Returns whether the application failed in an earlier epoch, and its agent has not reached this leader yet. As a
     * member, the pod would burn this epoch for the same failure.
     */
    private boolean mayStillFail(String uid) {
        return agentStates.connection(uid).isEmpty()
                && cases.stream()
                        .anyMatch(
                                c -> c.uid().equals(uid) && c.epoch() < epoch && c.is(VerdictKind.APPLICATION_FAILED));
    }

    /**
     * Returns whether a forming epoch should stop waiting for the member: its observers cannot reach it, or its agent
     * detached before it took part and has not returned, so its node may be dead.
     *
     * @param missed whether other members report it as missing, regardless of its own report
     */
    boolean isLost(String uid, boolean missed) {
        boolean inEpoch = agentStates.epochOf(uid, group) == epoch && !missed;
        boolean away = agentStates
                .connection(uid)
                .filter(connection ->
                        !connection.attached() && nowNanos - connection.sinceNanos() >= AgentStates.REATTACH_NANOS)
                .isPresent();
        return outOfReach(uid) || (away && !inEpoch);
    }

    /**
     * Returns whether an epoch need not wait for the pods that are not ready. A pod that its peers have found
     * unreachable is not waited for, unless it was killed. Nor is one that has finished.
     *
     * @param changedNanos when the set of ready pods last changed
     */
    boolean isSettled(List<PodFact> selected, Set<String> ready, long changedNanos) {
        List<PodFact> absent = selected.stream()
                .filter(pod -> !ready.contains(pod.uid()) && !agentStates.applicationFinished(pod.uid()))
                .toList();
        return absent.stream().noneMatch(this::comesBack)
                && (nowNanos - changedNanos >= SETTLE_NANOS || absent.stream().allMatch(this::isUnreachable));
    }

    private boolean isUnreachable(PodFact pod) {
        return cases.stream().anyMatch(c -> c.uid().equals(pod.uid()) && c.is(VerdictKind.UNREACHABLE));
    }

    /**
     * Returns whether the agent's stream has just closed, which suggests that its processes were killed and the kubelet
     * is restarting them. The stream of a frozen or cut-off agent closes too, but seconds after its verdict.
     */
    private boolean comesBack(PodFact pod) {
        return agentStates
                .connection(pod.uid())
                .filter(connection -> !connection.attached() && nowNanos - connection.sinceNanos() < RETURN_NANOS)
                .filter(connection -> !isUnreachable(pod) || connection.sinceNanos() - burntNanos < IN_FLIGHT_NANOS)
                .isPresent();
    }

    boolean isInContact(String uid) {
        return agentStates.isAttached(uid) && aware(uid) && !outOfReach(uid);
    }

    private boolean isEligible(String uid) {
        return !agentStates.applicationFailed(uid)
                && !agentStates.applicationFinished(uid)
                && aware(uid)
                && !outOfReach(uid);
    }

    /** Returns whether all fresh probes by the member's voters fail. An epoch with such a member would never form. */
    boolean outOfReach(String uid) {
        Stream<String> voters = cases.stream()
                .filter(c -> c.uid().equals(uid))
                .flatMap(c -> c.voters().stream())
                .map(Vote::observer);
        return new ProbeJudge(agentStates, nowNanos).isOutOfReach(voters, uid, attachedSinceBurn(uid));
    }

    /**
     * Returns false if the agent's latest report misses a burn, as with a frozen or cut-off agent. An agent that
     * attached or was heard after the burn is alive and counts as aware. The next roster informs it; its peers may still use the
     * address that it had before its pod was killed.
     */
    private boolean aware(String uid) {
        return agentStates
                .report(uid, group)
                .filter(r -> r.getFuse() != FuseState.BURNT)
                .map(r -> (r.getGroupEpoch().getEpoch() == epoch && fuse != Fuse.BURNT)
                        || attachedSinceBurn(uid).isPresent()
                        || heardSinceBurn(uid))
                .orElse(true);
    }

    private boolean heardSinceBurn(String uid) {
        return agentStates
                .connection(uid)
                .filter(connection ->
                        connection.attached() && connection.lastMessageNanos() - burntNanos >= IN_FLIGHT_NANOS)
                .isPresent();
    }

    /** Returns when the agent attached, if that was after the last burn. */
    private Optional<Long> attachedSinceBurn(String uid) {
        return agentStates
                .connection(uid)
                .filter(connection -> connection.attached() && connection.sinceNanos() >= burntNanos)
                .map(AgentStates.Connection::sinceNanos);
    }
}
