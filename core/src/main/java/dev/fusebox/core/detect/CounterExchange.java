package dev.fusebox.core.detect;

import dev.fusebox.core.roster.MemberId;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * One member's side of a detector that counts heartbeats instead of timing them. The member sends once per interval,
 * and received messages show which members' counters grew. Does no I/O: messages to send are returned, and randomness
 * is passed in.
 */
public interface CounterExchange {
    /** The content of a message. */
    sealed interface Payload permits PathHeartbeat, GossipTable {}

    /** A message to send to one member. */
    record Send(MemberId to, Payload payload) {}

    /** The current state of the group. */
    interface Group {
        /** Returns whether the given member, which may be this one, is in the roster. */
        boolean contains(MemberId member);

        /** Returns the possible receivers in a fixed order: neighbours for paths, all connected members for tables. */
        Collection<MemberId> reachable();
    }

    /** Why a message, or a part of it, was dropped. */
    enum Fault {
        /** The message belongs to another kind of detector. */
        STALE,
        /** The message names members outside the roster, or the wrong sender. */
        STRANGER,
        /** A path is too long or has a loop, or a counter is implausible. */
        OUT_OF_RANGE
    }

    /**
     * The result of processing a message.
     *
     * @param grown members with a counter that grew
     * @param onwards messages to forward
     */
    record Heard(Collection<MemberId> grown, List<Send> onwards, Set<Fault> faults) {
        static Heard dropped(Fault fault) {
            return new Heard(List.of(), List.of(), Set.of(fault));
        }
    }

    /** Returns the messages to send for one interval. */
    List<Send> round(Group group, RandomGenerator random);

    /** Processes a message from the given member. */
    Heard receive(MemberId from, Payload payload, Group group);
}
