package dev.fusebox.agent.operator;

import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.AgentMessage;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Queues reports for the operator, keeping the latest per kind and subject. Bounded: on overflow the oldest report is
 * dropped. Not thread-safe.
 */
final class ReportQueue {
    /** Enough for sixteen observers of sixteen subjects in a few groups. */
    static final int MAX_WAITING = 1_024;

    private final Map<Topic, AgentMessage> waiting = new LinkedHashMap<>();
    private final Runnable dropped;

    /** What a message is about. */
    sealed interface Topic {
        record OfGroup(GroupEpoch groupEpoch) implements Topic {}

        record OfMember(GroupEpoch groupEpoch, MemberId subject) implements Topic {}

        /** Evidence about heartbeat loss and evidence about reachability are separate topics. */
        record OfLink(GroupEpoch groupEpoch, MemberId observer, MemberId subject, boolean aboutLoss) implements Topic {
            OfLink(Evidence evidence) {
                this(evidence.groupEpoch(), evidence.observer(), evidence.subject(), evidence.aboutLoss());
            }
        }

        record OfCase(String subject) implements Topic {}

        record OfOrder(String id) implements Topic {}

        record Idle() implements Topic {}

        record Failure() implements Topic {}

        record Contact() implements Topic {}

        record Exit() implements Topic {}
    }

    ReportQueue(Runnable dropped) {
        this.dropped = dropped;
    }

    void put(Topic topic, AgentMessage message) {
        waiting.remove(topic);
        if (waiting.size() >= MAX_WAITING) {
            Iterator<AgentMessage> oldest = waiting.values().iterator();
            oldest.next();
            oldest.remove();
            dropped.run();
        }
        waiting.put(topic, message);
    }

    /** Removes and returns the oldest report. */
    Optional<AgentMessage> poll() {
        Iterator<AgentMessage> oldest = waiting.values().iterator();
        if (!oldest.hasNext()) {
            return Optional.empty();
        }
        AgentMessage next = oldest.next();
        oldest.remove();
        return Optional.of(next);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void clear() {
        waiting.clear();
    }
}
