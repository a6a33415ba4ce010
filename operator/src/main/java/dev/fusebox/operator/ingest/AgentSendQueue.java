package dev.fusebox.operator.ingest;

import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReportedFact;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The messages queued for one agent, such as facts and the newest roster of each group. They are written only while the
 * transport is ready, so that a slow agent costs a bounded number of messages. Thread-safe.
 */
final class AgentSendQueue {
    /** Maximum number of queued messages; on overflow the oldest leave is dropped, or else fact, or else message. */
    static final int CAPACITY = 256;

    private final ServerCallStreamObserver<OperatorMessage> stream;
    private final Map<String, OperatorMessage> waiting = new LinkedHashMap<>();
    /** Rosters become differences only on writing, because a queued roster may still be replaced. */
    private final RosterDiffEncoder encoder;

    private boolean closed;

    AgentSendQueue(ServerCallStreamObserver<OperatorMessage> stream, RosterDiffs diffs) {
        this.stream = stream;
        this.encoder = new RosterDiffEncoder(diffs);
    }

    synchronized void offer(OperatorMessage message) {
        if (closed) {
            return;
        }
        waiting.remove(key(message));
        if (waiting.size() >= CAPACITY) {
            // A roster is sent only once, and may forbid restarts.
            waiting.remove(waiting.entrySet().stream()
                    .filter(queued -> queued.getValue().hasFact())
                    .min(Comparator.comparing(queued -> burns(queued.getValue().getFact())))
                    .map(Map.Entry::getKey)
                    .orElse(waiting.keySet().iterator().next()));
        }
        waiting.put(key(message), message);
        drain();
    }

    private static boolean burns(ReportedFact fact) {
        return fact.getKind() != ReportedFact.Kind.POD_LEFT || fact.getEndsEpoch();
    }

    synchronized void drain() {
        Iterator<OperatorMessage> messages = waiting.values().iterator();
        while (!closed && stream.isReady() && messages.hasNext()) {
            stream.onNext(encoder.encode(messages.next()));
            messages.remove();
        }
    }

    synchronized void close(io.grpc.Status status) {
        if (!closed) {
            closed = true;
            waiting.clear();
            stream.onError(status.asRuntimeException());
        }
    }

    /** Sends a refusal if the transport is ready, and closes the stream. Queued messages are discarded. */
    synchronized void refuse(OperatorMessage refusal, io.grpc.Status status) {
        if (!closed && stream.isReady()) {
            stream.onNext(refusal);
        }
        close(status);
    }

    /** Discards the queue after the agent has ended the stream. */
    synchronized void ended() {
        closed = true;
        waiting.clear();
    }

    /** Returns the message's key. A message replaces a queued one with the same key. */
    private static String key(OperatorMessage message) {
        return switch (message.getBodyCase()) {
            case ROSTER -> "group/" + message.getRoster().getGroupEpoch().getGroup();
            case GROUP_REMOVED -> "group/" + message.getGroupRemoved().getGroup();
            case FACT ->
                "fact/" + message.getFact().getGroupEpoch().getGroup() + "/"
                        + message.getFact().getMember() + "/"
                        + message.getFact().getKind() + "/"
                        + message.getFact().getOtherMembersCount() + "/"
                        + message.getFact().getEndsEpoch();
            case BARRIER -> "barrier/" + message.getBarrier().getGroup();
            case READINESS -> "readiness/" + message.getReadiness().getGroup();
            case CONTACT -> "contact/" + message.getContact().getGroupEpoch().getGroup();
            case ADVICE -> "advice";
            case REFUSAL -> "refusal";
            case RESTART -> "restart/" + message.getRestart().getId();
            case CASES -> "cases";
            case ACK -> "ack/" + message.getAck().getAsksForSummary();
            case EXIT_ANSWER_OFFER -> "offer";
            case EXIT_ANSWER -> "exit";
            case ROSTER_DIFF -> throw new IllegalArgumentException("only whole rosters can be queued");
            case BODY_NOT_SET -> "";
        };
    }
}
