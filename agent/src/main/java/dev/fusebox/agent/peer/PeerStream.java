package dev.fusebox.agent.peer;

import dev.fusebox.agent.wire.PeerCodec;
import dev.fusebox.core.message.Message;
import dev.fusebox.proto.v1.PeerMessage;
import java.util.Optional;

/** One stream with one peer, whoever opened it: it writes while the line takes more, and queues, bounded, while it does not. */
final class PeerStream {
    private final Call call;
    private final SendQueue queue;
    private boolean ended;

    /** The call underneath. */
    interface Call {
        boolean isReady();

        void write(PeerMessage frame);

        void end();
    }

    /**
     * A stream over that line.
     *
     * @param dropped called for each message that the queue gives up
     */
    PeerStream(Call call, Runnable dropped) {
        this.call = call;
        this.queue = new SendQueue(dropped);
    }

    void send(Message message) {
        queue.add(message);
        drain();
    }

    /** Writes what waits; call when the line takes more. */
    void drain() {
        while (!ended && call.isReady()) {
            Optional<Message> next = queue.poll();
            if (next.isEmpty()) {
                return;
            }
            call.write(PeerCodec.encode(next.get()));
        }
    }

    /** Ends it from this side; nothing is said about it to anyone here. */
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
