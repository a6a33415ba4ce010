package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.suspicion.SuspicionAggregator;
import dev.fusebox.proto.v1.GroupEpoch;
import java.util.HashSet;
import java.util.Set;

/**
 * Makes a new leader of the operator wait for a group's agents to connect, before it changes anything. The stored
 * status does not list the members of the current epoch, so only the agents can say who they are. {@link EpochTakeover}
 * restores the members when this wait is over. Not thread-safe; time is an argument.
 */
final class TakeoverWait {
    /** How long agents get to connect to a new leader before the group goes on without them. */
    private static final long WAIT_NANOS = 15_000_000_000L;

    private final AgentStates agentStates;
    private long startNanos;
    /** Whether {@link #WAIT_NANOS} has begun to count for a running epoch; see {@link #tryEnd}. */
    private boolean timeoutBegun;

    private boolean done;

    /** The pods whose agents had not connected when this leader took over the epoch. */
    private Set<String> absentAtTakeover = Set.of();

    TakeoverWait(AgentStates agentStates, long nowNanos) {
        this.agentStates = agentStates;
        this.startNanos = nowNanos;
    }

    boolean isDone() {
        return done;
    }

    /** Reopens the wait, because agents report a later epoch than the stored one. */
    void repeat() {
        done = false;
    }

    /** Returns whether the wait has ended although an agent, which may still be in the epoch, has not connected. */
    boolean missedAnAgent() {
        return !absentAtTakeover.isEmpty();
    }

    /**
     * Ends the wait if all agents have connected or the time is over, and returns whether it has ended. A group that
     * has never had an epoch has no members to restore, and does not wait.
     *
     * <p>When the stored epoch is under way, only its agents know what has become of it. The time then counts only from
     * the arrival of an agent that knows the group, or of most agents. Otherwise a new pod could be let in while the
     * members are out of contact; they would not know the new pod, so it would find itself isolated and end the epoch.
     *
     * @param life the stored epoch and its state
     * @param candidates the UIDs of the pods that could be members
     */
    boolean tryEnd(String group, EpochState life, Set<String> candidates, long nowNanos) {
        Set<String> absent = new HashSet<>(candidates);
        absent.removeIf(agentStates::isAttached);
        boolean underWay = life.fuse() == Fuse.FORMING || life.fuse() == Fuse.INTACT;
        if (underWay && !timeoutBegun && !candidates.isEmpty()) {
            startNanos = nowNanos;
            timeoutBegun = 2 * absent.size() < candidates.size()
                    || candidates.stream()
                            .anyMatch(uid -> !absent.contains(uid) && agentStates.epochOf(uid, group) > 0);
        }
        if (life.epoch() > 0 && !absent.isEmpty()) {
            // When its peers have declared a member failed, it is not waited for, even if the last leader was lost
            // before it could store that failure.
            GroupEpoch stored = GroupEpoch.newBuilder()
                    .setGroup(group)
                    .setEpoch(life.epoch())
                    .build();
            absent.removeAll(new SuspicionAggregator(stored, candidates, agentStates).failed());
        }
        done = life.epoch() == 0 || (!candidates.isEmpty() && absent.isEmpty()) || nowNanos - startNanos >= WAIT_NANOS;
        if (done && underWay) {
            absentAtTakeover = absent;
        }
        return done;
    }

    /**
     * Returns the pod with TLS off if its agent has not connected to this leader. The member may have joined in plain
     * text, before it had a certificate, and would seem unreachable if its peers switched to TLS.
     */
    PodFact asMembersKnowIt(PodFact pod) {
        boolean known = !absentAtTakeover.contains(pod.uid())
                || agentStates.connection(pod.uid()).isPresent();
        return known ? pod : pod.listening(pod.address(), pod.peerPort(), false);
    }
}
