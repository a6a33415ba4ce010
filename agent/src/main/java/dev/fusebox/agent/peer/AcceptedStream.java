package dev.fusebox.agent.peer;

import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.PeerMessage;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** A stream that a peer opened. The peer is unidentified until the first frame, its Hello, arrives. */
final class AcceptedStream extends ServerCall.Listener<Optional<PeerMessage>> implements PeerStream.Call {
    private final ServerCall<Optional<PeerMessage>, Optional<PeerMessage>> call;
    private final PeerStreams peerStreams;
    private final Runnable onSettled;
    private final PeerStream stream;
    private @Nullable MemberId peer;
    private @Nullable Future<?> helloTimeout;
    private boolean closed;
    private boolean settled;

    /**
     * Creates an unidentified stream.
     *
     * @param onSettled called once, when the peer is identified or the stream ends
     */
    AcceptedStream(
            ServerCall<Optional<PeerMessage>, Optional<PeerMessage>> call,
            PeerStreams peerStreams,
            Runnable onSettled) {
        this.call = call;
        this.peerStreams = peerStreams;
        this.onSettled = onSettled;
        this.stream = peerStreams.stream(this);
    }

    @Override
    public void onMessage(Optional<PeerMessage> frame) {
        if (stream.ended()) {
            return;
        }
        MemberId from = peer;
        if (from != null) {
            peerStreams.received(from, frame);
        } else {
            onFirstFrame(peerStreams.identify(frame, call.getAttributes()));
        }
        if (!closed) {
            call.request(1);
        }
    }

    @Override
    public void onReady() {
        stream.drain();
    }

    /** Ends the call, which is still open after the peer has finished sending. */
    @Override
    public void onHalfClose() {
        broken();
    }

    @Override
    public void onCancel() {
        gone();
    }

    @Override
    public void onComplete() {
        gone();
    }

    @Override
    public boolean isReady() {
        return peer != null && !closed && call.isReady();
    }

    @Override
    public void write(PeerMessage frame) {
        call.sendMessage(Optional.of(frame));
    }

    @Override
    public void end() {
        settle();
        if (!closed) {
            closed = true;
            call.close(Status.ABORTED.withDescription("dropped"), new Metadata());
        }
    }

    /** Registers the Hello timeout for cancellation. A pending timer would keep each reset stream in memory. */
    void cancelWhenSettled(Future<?> timeout) {
        helloTimeout = timeout;
    }

    /** Ends the stream if the peer has sent no Hello. Returns whether this call ended it. */
    boolean endIfUnidentified() {
        boolean unidentified = peer == null && !stream.ended();
        if (unidentified) {
            stream.end();
        }
        return unidentified;
    }

    private void onFirstFrame(Optional<Message.Hello> hello) {
        if (hello.isEmpty()) {
            stream.end();
            return;
        }
        peer = hello.get().member();
        settle();
        call.sendHeaders(new Metadata());
        peerStreams.opened(hello.get().member(), stream);
        peerStreams.onHello(hello.get());
    }

    private void gone() {
        closed = true;
        broken();
    }

    private void broken() {
        MemberId from = peer;
        if (from != null) {
            peerStreams.broken(from, stream);
        } else {
            stream.end();
        }
    }

    private void settle() {
        if (!settled) {
            settled = true;
            if (helloTimeout != null) {
                helloTimeout.cancel(false);
            }
            onSettled.run();
        }
    }
}
