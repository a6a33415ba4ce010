package dev.fusebox.agent.peer;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.PeerMessage;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.channel.EventLoop;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A stream that this agent opens, on its own connection. The stream is open once the connection is established; the
 * peer's first frame must be its Hello.
 */
final class DialledStream extends ClientCall.Listener<Optional<PeerMessage>> implements PeerStream.Call {
    /** A safety net: the member itself drops an unsuccessful dial sooner. */
    private static final long OPEN_TIMEOUT_SECONDS = 15;

    private final MemberId peer;
    private final PeerStreams peerStreams;
    private final AgentCounters counts;
    private final ManagedChannel channel;
    private final ClientCall<Optional<PeerMessage>, Optional<PeerMessage>> call;
    private final PeerStream stream;
    private boolean open;
    private boolean greeted;

    private DialledStream(MemberId peer, ManagedChannel channel, PeerStreams peerStreams, AgentCounters counts) {
        this.peer = peer;
        this.peerStreams = peerStreams;
        this.counts = counts;
        this.channel = channel;
        this.call = channel.newCall(PeerGrpcMethods.EXCHANGE, CallOptions.DEFAULT);
        this.stream = peerStreams.stream(this);
    }

    /**
     * Dials a peer. The stream is reported as opened, or as broken if there is no connection within a second or the
     * peer stays silent until the open timeout.
     */
    static void dial(
            MemberId peer, ManagedChannel channel, PeerStreams peerStreams, AgentCounters counts, EventLoop eventLoop) {
        DialledStream dialled = new DialledStream(peer, channel, peerStreams, counts);
        peerStreams.dialled(peer, dialled.stream);
        dialled.call.start(dialled, new Metadata());
        dialled.call.request(1);
        eventLoop.schedule(dialled::giveUp, OPEN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void onReady() {
        if (!open && !stream.ended()) {
            open = true;
            peerStreams.opened(peer, stream);
        }
        stream.drain();
    }

    @Override
    public void onMessage(Optional<PeerMessage> frame) {
        if (stream.ended()) {
            return;
        }
        if (greeted) {
            peerStreams.received(peer, frame);
        } else {
            onFirstFrame(peerStreams.identify(frame, call.getAttributes()));
        }
        call.request(1);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
            counts.count(DropReason.OVERSIZED);
        }
        peerStreams.broken(peer, stream);
        channel.shutdownNow();
    }

    @Override
    public boolean isReady() {
        return open && call.isReady();
    }

    @Override
    public void write(PeerMessage frame) {
        call.sendMessage(Optional.of(frame));
    }

    @Override
    public void end() {
        call.cancel("dropped", null);
        channel.shutdownNow();
    }

    private void onFirstFrame(Optional<Message.Hello> hello) {
        if (hello.isPresent() && hello.get().member().equals(peer)) {
            greeted = true;
            peerStreams.onHello(hello.get());
            return;
        }
        // A different pod has that address now.
        hello.ifPresent(other -> counts.count(MetricCounter.DROPPED_STRANGER));
        peerStreams.broken(peer, stream);
    }

    private void giveUp() {
        if (!open) {
            peerStreams.broken(peer, stream);
        }
    }
}
