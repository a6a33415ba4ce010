package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ProbeJudge;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Vote;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which pods may be members of a group's epoch, and which absent pods are worth waiting for. A pod that is
 * frozen, cut off or still failing must stay out, because the epoch's members would never all connect to each other
 * (form), or would fail again at once.
 *
 * <p>The evidence is what each pod's agent reports, and whether it is attached, that is, connected to the operator.
 * Pure; keeps nothing between evaluations.
 *
 * @param group the FailureGroup's key, as namespace/name
 * @param epoch the number of the current epoch
 * @param fuse the state of that epoch: forming, running (intact), or burnt
 * @param burntNanos when the operator learnt of the last burn
 * @param cases the members that were declared failed, and are not back yet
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
    /** How long an epoch waits for further pods after the ready ones last changed, so that they begin together. */
    private static final long SETTLE_NANOS = 2_000_000_000L;

    /** The longest time that a message is on its way. One that arrives this long after a burn was sent after it. */
    private static final long IN_FLIGHT_NANOS = 2_000_000_000L;

    /**
     * A killed agent's connection to the operator (its stream) closes within this time of the burn; that of a frozen or
     * cut-off one, later.
     */
    private static final long KILLED_STREAM_NANOS = 2_000_000_000L;

    /**
     * How long an epoch waits for a pod whose containers were killed. The kubelet restarts them within this time,
     * unless it backs off.
     */
    private static final long RETURN_NANOS = 5_000_000_000L;

    /**
     * Returns whether the pod may be among the members with which an epoch begins: its agent is attached, knows of the
     * last burn and is reachable, and its application has neither failed nor finished.
     */
    boolean mayForm(PodFact pod) {
        return agentStates.isAttached(pod.uid()) && isEligible(pod.uid());
    }

    /**
     * Returns whether the pod may join an epoch that is under way. The conditions are those of {@link #mayForm}, except
     * that a running pod's agent need not be attached yet, unless {@link #mayStillFail} holds for the pod.
     */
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
     * Returns whether a forming epoch should stop waiting for the member: the members that watch it cannot reach it, or
     * its agent detached before it took part and has not returned, so its node may be dead.
     *
     * @param missed whether other members report that they have never heard from it. It then counts as not having taken
     *     part, whatever it reported itself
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
     * Returns whether an epoch need not wait for the pods that are not ready. It waits briefly, so that the pods begin
     * together. It does not wait for a pod that has finished, or that its peers have found unreachable, unless the
     * kubelet is probably restarting that pod.
     *
     * @param changedNanos when the set of ready pods last changed
     */
    boolean isSettled(List<PodFact> selected, Set<String> ready, long changedNanos) {
        List<PodFact> absent = selected.stream()
                .filter(pod -> !ready.contains(pod.uid()) && !agentStates.applicationFinished(pod.uid()))
                .toList();
        return absent.stream().noneMatch(this::isRestarting)
                && (nowNanos - changedNanos >= SETTLE_NANOS || absent.stream().allMatch(this::isUnreachable));
    }

    private boolean isUnreachable(PodFact pod) {
        return cases.stream().anyMatch(c -> c.uid().equals(pod.uid()) && c.is(VerdictKind.UNREACHABLE));
    }

    /**
     * Returns whether the pod is probably being restarted by its kubelet, because its agent's stream has just closed.
     * When peers have found the pod unreachable, the stream must have closed at about the time of the burn: the stream
     * of a frozen or cut-off agent closes too, but seconds later.
     */
    private boolean isRestarting(PodFact pod) {
        return agentStates
                .connection(pod.uid())
                .filter(connection -> !connection.attached() && nowNanos - connection.sinceNanos() < RETURN_NANOS)
                .filter(connection -> !isUnreachable(pod) || connection.sinceNanos() - burntNanos < KILLED_STREAM_NANOS)
                .isPresent();
    }

    /** Returns whether both the operator and the other members reach the pod's agent. */
    boolean isInContact(String uid) {
        return agentStates.isAttached(uid) && isAwareOfBurn(uid) && !outOfReach(uid);
    }

    private boolean isEligible(String uid) {
        return !agentStates.applicationFailed(uid)
                && !agentStates.applicationFinished(uid)
                && isAwareOfBurn(uid)
                && !outOfReach(uid);
    }

    /**
     * Returns whether the members that declared the pod failed still cannot reach it: they have tried again recently,
     * and every attempt has failed. An epoch with that pod would never form.
     */
    boolean outOfReach(String uid) {
        Stream<String> voters = cases.stream()
                .filter(c -> c.uid().equals(uid))
                .flatMap(c -> c.voters().stream())
                .map(Vote::observer);
        return isOutOfReachOf(voters, uid);
    }

    /** Returns whether some of the probers have tried to reach the pod recently, and every attempt has failed. */
    boolean isOutOfReachOf(Stream<String> probers, String uid) {
        return new ProbeJudge(agentStates, nowNanos).isOutOfReach(probers, uid, attachedSinceBurn(uid));
    }

    /**
     * Returns whether the agent can be assumed to know of the last burn. When its latest report shows an epoch as
     * running although that epoch is over, the agent may be frozen or cut off, and the answer is false. When such an
     * agent has attached or sent a message since the burn, the answer is still true, because it is alive and will learn
     * of the burn from the operator's next member list. It may never learn of it from its peers, which may still use
     * the address that it had before its pod was killed.
     */
    private boolean isAwareOfBurn(String uid) {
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
