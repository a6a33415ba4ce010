package dev.fusebox.agent.peer;

import dev.fusebox.agent.wire.PeerCodec;
import dev.fusebox.core.message.Message;
import dev.fusebox.proto.v1.PeerMessage;
import java.util.Optional;

/** A stream to one peer, dialled or accepted. Writes while the call is ready, and otherwise uses a bounded queue. */
final class PeerStream {
    private final Call call;
    private final SendQueue queue;
    private boolean ended;

    /** The underlying gRPC call. */
    interface Call {
        boolean isReady();

        void write(PeerMessage frame);

        void end();
    }

    /**
     * Creates a stream over the call.
     *
     * @param dropped called for each message that the queue drops
     */
    PeerStream(Call call, Runnable dropped) {
        this.call = call;
        this.queue = new SendQueue(dropped);
    }

    void send(Message message) {
        queue.add(message);
        drain();
    }

    /** Writes queued messages. Call when the gRPC call becomes ready. */
    void drain() {
        while (!ended && call.isReady()) {
            Optional<Message> next = queue.poll();
            if (next.isEmpty()) {
                return;
            }
            call.write(PeerCodec.encode(next.get()));
        }
    }

    /** Ends the stream from this side, without notifying the member. */
    void end() {
        if (!ended) {
            ended = true;
            call.end();
        }
    }

    boolean ended() {
        return ended;
    }
}
