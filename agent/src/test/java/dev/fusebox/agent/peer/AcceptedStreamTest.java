package dev.fusebox.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.PeerMessage;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AcceptedStreamTest {
    private final CompletableFuture<Void> helloTimeout = new CompletableFuture<>();
    private final AcceptedStream stream = new AcceptedStream(
            new SilentCall(),
            new PeerStreams(
                    TlsCredentials.insecure(new MemberId("a")),
                    id -> true,
                    id -> false,
                    input -> {},
                    new AgentCounters()),
            () -> {});

    /** A call that receives nothing and discards what is sent. */
    private static final class SilentCall extends ServerCall<Optional<PeerMessage>, Optional<PeerMessage>> {
        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(Optional<PeerMessage> message) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<Optional<PeerMessage>, Optional<PeerMessage>> getMethodDescriptor() {
            return PeerGrpcMethods.EXCHANGE;
        }
    }

    /** Otherwise hundreds of thousands of reset streams would fill the agent's memory until their timeouts. */
    @Test
    void resetPeerStreamCancelsItsHelloTimeout() {
        stream.cancelWhenSettled(helloTimeout);
        assertThat(helloTimeout).isNotCancelled();
        stream.onCancel();
        assertThat(helloTimeout).isCancelled();
    }
}
