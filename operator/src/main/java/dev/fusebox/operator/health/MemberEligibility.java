package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.FuseState;
import java.util.List;
import java.util.Optional;

/**
 * Who may be a member now, as far as agents said. Pure; nothing is kept from one look to the next.
 *
 * @param group its key
 * @param epoch and fuse: where the group stands
 * @param burntNanos when the last burn was heard of
 * @param cases open ones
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
    /** Probes of open cases are repeated every 5 s. */
    private static final long FRESH_PROBE_NANOS = 12_000_000_000L;

    /** An agent that is back after a burn may be elsewhere: its observers have probed it there within this time. */
    private static final long FOUND_NANOS = 2_000_000_000L;

    /** A killed pod is back by then unless its kubelet lets it wait. */
    private static final long RETURN_NANOS = 5_000_000_000L;

    /** An agent that starts anew is back by then. */
    private static final long LOST_NANOS = 10_000_000_000L;

    /** Of the first revision: connected, its application not failed, aware of what burnt, and within reach of the others. */
    boolean mayForm(PodFact pod) {
        return agentStates.isAttached(pod.uid()) && isEligible(pod.uid());
    }

    /** Of a later revision: its agent may still be on its way to the operator. */
    boolean mayJoin(PodFact pod) {
        return (agentStates.isAttached(pod.uid()) || pod.running()) && isEligible(pod.uid());
    }

    /**
     * Whether an epoch that forms would wait for it in vain: its observers cannot reach it, or its agent broke away before it took part, and
     * stays away, for its node may be dead.
     *
     * @param missed whether others in the epoch never heard it, whatever it told the operator
     */
    boolean isLost(String uid, boolean missed) {
        boolean inEpoch = agentStates.epochOf(uid, group) == epoch && !missed;
        boolean away = agentStates
                .connection(uid)
                .filter(connection -> !connection.attached() && nowNanos - connection.sinceNanos() >= LOST_NANOS)
                .isPresent();
        return outOfReach(uid) || (away && !inEpoch);
    }

    /**
     * Whether its agent's stream closed just now: its processes were killed, and its kubelet starts them again. The stream of whoever is
     * frozen or cut off stands for longer than anybody waits for it.
     */
    boolean comesBack(PodFact pod) {
        return agentStates
                .connection(pod.uid())
                .filter(connection -> !connection.attached() && nowNanos - connection.sinceNanos() < RETURN_NANOS)
                .isPresent();
    }

    private boolean isEligible(String uid) {
        return !agentStates.applicationFailed(uid) && aware(uid) && !outOfReach(uid);
    }

    /** Whether those that voted against it still probe it in vain: a group with it would never form. */
    private boolean outOfReach(String uid) {
        Optional<Long> returned = attachedSinceBurn(uid);
        List<AgentStates.ProbeResult> fresh = cases.stream()
                .filter(c -> c.uid().equals(uid))
                .flatMap(c -> c.voters().stream())
                .flatMap(voter -> agentStates.probed(voter.observer(), uid).stream())
                .filter(probed -> nowNanos - probed.atNanos() <= FRESH_PROBE_NANOS)
                .filter(probed -> returned.isEmpty() || probed.atNanos() - returned.get() >= FOUND_NANOS)
                .toList();
        return !fresh.isEmpty() && fresh.stream().noneMatch(AgentStates.ProbeResult::reachable);
    }

    /**
     * Whether the agent's last word is not about an epoch that has burnt since: a frozen or cut-off agent is not aware. One that attached
     * since then lives, and the next roster tells it: its peers may look for it where it was before its pod was killed.
     */
    private boolean aware(String uid) {
        return agentStates
                .report(uid, group)
                .filter(r -> r.getFuse() != FuseState.BURNT)
                .map(r -> (r.getGroupEpoch().getEpoch() == epoch && fuse != Fuse.BURNT)
                        || attachedSinceBurn(uid).isPresent())
                .orElse(true);
    }

    /** When, if so. */
    private Optional<Long> attachedSinceBurn(String uid) {
        return agentStates
                .connection(uid)
                .filter(connection -> connection.attached() && connection.sinceNanos() >= burntNanos)
                .map(AgentStates.Connection::sinceNanos);
    }
}
