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

/** A stream that a peer opened. Its first frame says who that is; until then it is nobody's. */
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
     * A stream whose peer has not spoken.
     *
     * @param onSettled called once, when it is no longer unidentified: because it is known, or because it is gone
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

    /** The peer says no more: the call is still open, and this side ends it. */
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

    /** Cancels this when it is settled: a timer that stayed would keep each stream that was reset in memory. */
    void cancelWhenSettled(Future<?> timeout) {
        helloTimeout = timeout;
    }

    /** Ends it if its peer has not said who it is. */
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
