package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.suspicion.SuspicionAggregator;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.GroupEpoch;
import java.util.HashSet;
import java.util.Set;

/** The wait for the agents of an epoch that another leader began. Not thread-safe; time is an argument. */
final class Takeover {
    /** Time for agents to attach to a new leader before they count as absent, so that the next epoch includes them. */
    private static final long WAIT_NANOS = 15_000_000_000L;

    private final AgentStates agentStates;
    private long startNanos;
    private boolean timeRuns;
    private boolean done;

    /** Pods with no attached agent when this operator took over the epoch. */
    private Set<String> absentAtTakeover = Set.of();

    Takeover(AgentStates agentStates, long nowNanos) {
        this.agentStates = agentStates;
        this.startNanos = nowNanos;
    }

    boolean isDone() {
        return done;
    }

    /** Takes over again, because agents report a later epoch than the stored one. */
    void repeat() {
        done = false;
    }

    /** Returns whether the wait has ended without an agent that may still hold the epoch. */
    boolean missedAnAgent() {
        return !absentAtTakeover.isEmpty();
    }

    /**
     * Ends the wait if all agents are there or the time is over, and returns whether it has ended. Only agents know
     * what has become of an epoch that is under way, so its time counts from the arrival of an agent that knows the
     * group, or of most agents. A new pod that joined earlier would be unknown to the members, and burn the fuse as
     * isolated.
     */
    boolean tryEnd(String group, EpochState life, Set<String> candidates, long nowNanos) {
        Set<String> absent = new HashSet<>(candidates);
        absent.removeIf(agentStates::isAttached);
        boolean underWay = life.fuse() == Fuse.FORMING || life.fuse() == Fuse.INTACT;
        if (underWay && !timeRuns && !candidates.isEmpty()) {
            startNanos = nowNanos;
            timeRuns = 2 * absent.size() < candidates.size()
                    || candidates.stream()
                            .anyMatch(uid -> !absent.contains(uid) && agentStates.epochOf(uid, group) > 0);
        }
        if (life.epoch() > 0 && !absent.isEmpty()) {
            // Members with a verdict are not waited for, even if the last leader was lost before it stored the burn.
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
     * Returns the pod with TLS off if its agent has not attached since the takeover. The member may have joined in
     * plain text, before it had a certificate, and would seem unreachable if its peers switched to TLS.
     */
    PodFact asMembersKnowIt(PodFact pod) {
        boolean known = !absentAtTakeover.contains(pod.uid())
                || agentStates.connection(pod.uid()).isPresent();
        return known ? pod : pod.listening(pod.address(), pod.peerPort(), false);
    }
}
